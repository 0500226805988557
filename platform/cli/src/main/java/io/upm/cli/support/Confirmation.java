package io.upm.cli.support;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option that skips the question before an operation that may lose data or end service. */
public final class Confirmation {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = {"-y", "--yes"},
      description = "Doesn't ask for confirmation. It is required without a terminal.")
  private boolean yes;

  /** Whether the command line has {@code --yes}. */
  public boolean isGiven() {
    return yes;
  }

  /**
   * Has the user type the object's name.
   *
   * @throws CliException if the user doesn't, or can't be asked
   */
  public void require(String name) {
    if (!yes && !ask(command, "To go ahead, type %s: ".formatted(name)).equals(name)) {
      throw declined(name);
    }
  }

  /**
   * Asks a question whose default answer is no.
   *
   * @throws CliException if the answer isn't yes, or the user can't be asked
   */
  public void requireYes(String question) {
    if (!yes) {
      askYes(command, question);
    }
  }

  static void askYes(CommandSpec command, String question) {
    if (!ask(command, question + " [y/N] ").matches("(?i)y|yes")) {
      throw declined("yes");
    }
  }

  private static String ask(CommandSpec command, String prompt) {
    UserTerminal terminal = UserTerminal.of(command);
    if (!terminal.isInteractive()) {
      throw new CliException(
          ExitCodes.USAGE,
          "nothing was changed, because there is no terminal to confirm it. To go ahead, add --yes");
    }
    return terminal.ask(prompt).strip();
  }

  private static CliException declined(String expected) {
    return new CliException(
        ExitCodes.FAILURE, "nothing was changed, because the answer was not " + expected);
  }
}
