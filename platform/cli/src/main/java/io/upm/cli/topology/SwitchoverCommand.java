package io.upm.cli.topology;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.planner.TopologyPlanner;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm switchover}. */
@Command(
    name = "switchover",
    description = {
      "Makes another unit the primary, and the preferred primary from then on. No"
          + " data is lost: the current primary is made read-only first, and writable"
          + " again if the other unit isn't ready in time.",
      "With --to-context, a standby set in another cluster becomes the primary, and this set its standby."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:no replica is ready, not finished within --timeout, abandoned, or the topology is paused",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm switchover demo",
      "  upm switchover demo --to demo-1",
      "  upm switchover demo --context east --to-context west"
    })
public final class SwitchoverCommand implements Callable<Integer> {
  @Mixin private final PrimaryChangeAction takeOver = new PrimaryChangeAction();

  @Option(
      names = "--to",
      paramLabel = "UNIT",
      description =
          "Unit that becomes the primary. Default: the ready replica with the smallest lag.")
  private @Nullable String to;

  @Mixin private final StandbyOptions standby = new StandbyOptions();

  @Override
  public Integer call() throws InterruptedException {
    if (standby.areGiven() && to != null) {
      throw new CliException(
          ExitCodes.USAGE,
          "--to names a unit of this set, so it can't be combined with the options of a standby.");
    }
    return standby.areGiven()
        ? takeOver.betweenSets().switchOver(standby)
        : takeOver.run(Optional.ofNullable(to), TopologyPlanner::switchover);
  }
}
