package io.upm.cli.command;

import io.upm.cli.support.ExitCodes;
import io.upm.view.operation.TopologyEdit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm switchover}. */
@Command(
    name = "switchover",
    description = {
      "Moves the writes to another unit, which is preferred from then on. Nothing is lost: the"
          + " present one is closed first, and opened again if the other one isn't ready in time."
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
    footer = {"  upm switchover demo --to demo-1"})
public final class SwitchoverCommand implements Callable<Integer> {
  @Mixin private final TakeOver takeOver = new TakeOver();

  @Override
  public Integer call() throws InterruptedException {
    return takeOver.have(TopologyEdit::switchover);
  }
}
