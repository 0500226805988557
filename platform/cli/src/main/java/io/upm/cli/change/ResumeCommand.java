package io.upm.cli.change;

import io.upm.cli.support.ExitCodes;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm resume}. */
@Command(
    name = "resume",
    description = {"Resumes changes to a paused UnitSet."},
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = "  upm resume demo")
public final class ResumeCommand implements Callable<Integer> {
  @Mixin private final PauseAction action = new PauseAction();

  @Override
  public Integer call() {
    return action.setPaused(false);
  }
}
