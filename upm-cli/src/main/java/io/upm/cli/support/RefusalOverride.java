package io.upm.cli.support;

import picocli.CommandLine.Option;

/**
 * The option that skips {@link PlanRunner}'s question, for commands without a {@link Confirmation}.
 */
public final class RefusalOverride {
  @Option(
      names = {"-y", "--yes"},
      description = "Goes ahead after a warning, without asking on a terminal.")
  @SuppressWarnings("UnusedVariable") // PlanRunner reads it from the parsed command line.
  private boolean yes;
}
