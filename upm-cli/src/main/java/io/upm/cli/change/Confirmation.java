package io.upm.cli.change;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import picocli.CommandLine.Option;

/** The option that skips the question before an operation that may lose data or end service. */
final class Confirmation {
  @Option(
      names = {"-y", "--yes"},
      description = "Doesn't ask for confirmation. It is required without a terminal.")
  private boolean yes;

  /**
   * Has the user type the object's name.
   *
   * @throws CliException if the user doesn't, or can't be asked
   */
  void require(String name) {
    if (yes) {
      return;
    }
    var console = System.console();
    if (console == null || !console.isTerminal()) {
      throw new CliException(
          ExitCodes.USAGE,
          "nothing was changed, because there is no terminal to confirm it. To go ahead, add --yes");
    }
    String answer = console.readLine("To go ahead, type %s: ", name);
    if (answer == null || !answer.strip().equals(name)) {
      throw new CliException(
          ExitCodes.FAILURE, "nothing was changed, because the answer was not " + name);
    }
  }
}
