package io.upm.cli.support;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * The option that skips {@link PlanRunner}'s question, for commands without a {@link Confirmation}.
 */
public final class RefusalOverride {
  @Option(
      names = {"-y", "--yes"},
      description =
          "Goes ahead without asking, also after a refusal. Without a terminal, a command that would ask fails unless this is given.")
  private boolean yes;

  public boolean isGiven() {
    return yes;
  }

  /**
   * Asks a question whose default answer is no.
   *
   * @throws CliException if the answer isn't yes, or the user can't be asked
   */
  public void requireYes(CommandSpec command, String question) {
    if (!yes) {
      Confirmation.askYes(command, question);
    }
  }
}
