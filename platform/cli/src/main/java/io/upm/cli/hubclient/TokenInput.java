package io.upm.cli.hubclient;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import io.upm.cli.support.UserTerminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for passing a token. Other users can see arguments, so it is never one of them. */
public final class TokenInput {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--token-stdin", description = "Reads the token from standard input.")
  private boolean piped;

  @Option(names = "--token", arity = "0..1", hidden = true)
  private @Nullable String argument;

  /** Refuses {@code --token}, which people expect from other tools. */
  public void refuseArgument() {
    if (argument != null) {
      throw new CliException(
          ExitCodes.USAGE,
          "--token: other users of this machine can see a command's arguments, and the shell keeps"
              + " them in its history. Run the command without --token to be asked for the token,"
              + " or pipe the token into --token-stdin.");
    }
  }

  public boolean isPiped() {
    return piped;
  }

  /** Reads the token from standard input, or asks for it. */
  public String read(String kind) {
    UserTerminal terminal = UserTerminal.of(command);
    if (terminal.isInteractive()) {
      return CredentialText.token(kind, terminal.askSecret(kind + ": "));
    }
    if (!piped) {
      throw new CliException(
          ExitCodes.USAGE,
          "there is no terminal to ask for the token. Pipe it into the command, and add"
              + " --token-stdin");
    }
    return CredentialText.token(
        "--token-stdin", InputFiles.read("--token-stdin", InputFiles.STANDARD_INPUT, terminal));
  }
}
