package io.upm.cli.topology;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm promote}. */
@Command(
    name = "promote",
    description = {
      "Promotes a unit while the primary is unavailable. Use it when UPM doesn't"
          + " fail over automatically, because it can't prove that the unit has all"
          + " writes or that the old primary has stopped. The request is used once, and"
          + " only in the topology's current epoch.",
      "Without --to, it promotes a standby set whose source in another cluster is lost. That fences the source, even if it is alive. For a drill, use upm standby detach. A fenced set resumes with its own data, and fences the other one."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:not finished within --timeout, abandoned, or the topology is paused",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm promote demo --to demo-1 --accept-data-loss",
      "  upm promote demo --context west --accept-data-loss"
    })
public final class PromoteCommand implements Callable<Integer> {
  @Mixin private final PrimaryChangeAction takeOver = new PrimaryChangeAction();

  @Option(
      names = "--to",
      paramLabel = "UNIT",
      description = "Unit that becomes the primary. It is required unless the set is a standby.")
  private @Nullable String to;

  @Option(
      names = "--accept-data-loss",
      description =
          "Promotes the unit even if it may lack acknowledged writes. Without this, it is"
              + " promoted only if it provably has all of them.")
  private boolean acceptDataLoss;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Time of the last commit that a standby set applies, with its zone.")
  private @Nullable String until;

  @Override
  public Integer call() throws InterruptedException {
    if (to != null && until != null) {
      throw new CliException(
          ExitCodes.USAGE, "--until is for a standby set, so it can't be combined with --to.");
    }
    return to == null
        ? takeOver
            .betweenSets()
            .promote(acceptDataLoss, Optional.ofNullable(until).map(StandbyCommand::parseUntil))
        : takeOver.run(
            Optional.of(to), (planner, unit, _) -> planner.promote(unit, acceptDataLoss));
  }
}
