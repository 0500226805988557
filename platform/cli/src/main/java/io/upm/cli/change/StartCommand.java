package io.upm.cli.change;

import io.upm.cli.support.Confirmation;
import io.upm.cli.support.ExitCodes;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm start}. */
@Command(
    name = "start",
    description = {
      "Starts the stopped engine of a unit, or of all units of a UnitSet. It also ends hibernation."
          + " If the UnitSet was stopped for a move to another cluster, it asks for confirmation."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      ExitCodes.HELP_TIMEOUT,
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm start demo-2",
      "  upm start demo",
      "  upm start unit/demo-0 --accept-data-loss"
    })
public final class StartCommand implements Callable<Integer> {
  @Mixin private final StartStopAction action = new StartStopAction();

  @Mixin private final Confirmation confirmation = new Confirmation();

  @Option(
      names = "--accept-data-loss",
      description = {
        "Starts without the data of a lost volume. Applies once, to the units that"
            + " are waiting for their data now."
      })
  private boolean acceptDataLoss;

  @Override
  public Integer call() throws InterruptedException {
    return action.start(confirmation, acceptDataLoss);
  }
}
