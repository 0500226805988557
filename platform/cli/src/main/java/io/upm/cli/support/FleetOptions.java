package io.upm.cli.support;

import java.util.List;
import picocli.CommandLine.Option;

/** The options of each command that acts on the sets of a {@link SetSelector}. */
public final class FleetOptions {
  public static final List<String> NAMES = List.of("--dry-run", "--parallel");

  @Option(
      names = "--dry-run",
      description = "With a selector: shows the plan, and changes nothing.")
  private boolean dryRun;

  @Option(
      names = "--parallel",
      paramLabel = "NUMBER",
      description = "With a selector: the maximum number of sets at a time. Default: 5.")
  private int parallel = 5;

  public boolean isDryRun() {
    return dryRun;
  }

  /**
   * Returns how many sets the command acts on at a time.
   *
   * @throws CliException if it isn't positive
   */
  public int parallel() {
    if (parallel < 1) {
      throw new CliException(ExitCodes.USAGE, "--parallel: must be 1 or more, but is " + parallel);
    }
    return parallel;
  }
}
