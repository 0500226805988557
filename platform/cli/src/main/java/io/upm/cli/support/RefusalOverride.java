package io.upm.cli.support;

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
}
