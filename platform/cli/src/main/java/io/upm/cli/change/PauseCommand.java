package io.upm.cli.change;

import io.upm.cli.support.ExitCodes;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm pause}. */
@Command(
    name = "pause",
    description = {
      "Pauses all changes to a UnitSet. Its databases keep running, terminated"
          + " Pods are still replaced, and status is still updated."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = "  upm pause demo")
public final class PauseCommand implements Callable<Integer> {
  @Mixin private final PauseAction action = new PauseAction();

  @Override
  public Integer call() {
    return action.setPaused(true);
  }
}
