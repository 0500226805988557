package io.upm.cli.support;

import java.io.InputStream;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** The process's terminal, standard input and environment variables. Tests replace it. */
public interface UserTerminal {
  /** The root command, which passes the terminal on to its subcommands. */
  interface Source {
    UserTerminal terminal();
  }

  static UserTerminal of(CommandSpec command) {
    return ((Source) command.root().userObject()).terminal();
  }

  /** Whether a person can be asked. */
  boolean isInteractive();

  /** Returns the answer, which is empty at the end of the input. */
  String ask(String prompt);

  /** Asks without showing what is typed. */
  String askSecret(String prompt);

  InputStream standardInput();

  /** Returns an environment variable, unless it is unset or blank. */
  Optional<String> variable(String name);
}
