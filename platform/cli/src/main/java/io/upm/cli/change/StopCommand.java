package io.upm.cli.change;

import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.RefusalOverride;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm stop}. */
@Command(
    name = "stop",
    description = {
      "Stops the engine of a unit, or of all units of a UnitSet one at a time,"
          + " with the primary last. Pods, agents and volumes are kept."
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
    footer = {"  upm stop demo-2", "  upm stop demo --timeout 20m", "  upm stop demo --hibernate"})
public final class StopCommand implements Callable<Integer> {
  @Mixin private final StartStopAction action = new StartStopAction();
  @Mixin final RefusalOverride override = new RefusalOverride();

  @Option(
      names = "--hibernate",
      description =
          "Also deletes the Pods of a UnitSet, which releases their CPU and memory. Volumes, Secrets and Services are kept.")
  private boolean hibernate;

  @Override
  public Integer call() throws InterruptedException {
    return hibernate ? action.hibernate() : action.stop();
  }
}
