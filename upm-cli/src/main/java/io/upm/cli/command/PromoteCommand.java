package io.upm.cli.command;

import io.upm.cli.support.ExitCodes;
import io.upm.view.operation.TopologyEdit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm promote}. */
@Command(
    name = "promote",
    description = {
      "Promotes a unit while the one that takes the writes is away, if UPM doesn't do it by"
          + " itself: because it can't prove that the unit has every write, or that the other one"
          + " has stopped. The order is valid once, for the present epoch of the topology."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.DONE,
      "1:not done within --timeout, abandoned, or paused",
      ExitCodes.WRONG_USE,
      ExitCodes.NOTHING_FOUND,
      ExitCodes.REFUSED
    },
    footerHeading = "%nExample:%n",
    footer = {"  upm promote demo --to demo-1 --accept-data-loss"})
public final class PromoteCommand implements Callable<Integer> {
  @Mixin private final TakeOver takeOver = new TakeOver();

  @Option(
      names = "--accept-data-loss",
      description =
          "Promotes the unit even if it may lack acknowledged writes. Without this, it is"
              + " promoted only if it provably has all of them.")
  private boolean lossy;

  @Override
  public Integer call() throws InterruptedException {
    return takeOver.have((topology, to) -> TopologyEdit.promotion(topology, to, lossy));
  }
}
