package io.upm.cli.topology;

import io.upm.cli.support.ExitCodes;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm unfence}. */
@Command(
    name = "unfence",
    description = {"Puts a fenced unit back into service: it catches up and serves clients again."},
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:its topology doesn't support fencing, or the wait timed out",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {"  upm unfence demo-2"})
public final class UnfenceCommand implements Callable<Integer> {
  @Mixin private final FenceAction isolation = new FenceAction();

  @Override
  public Integer call() throws InterruptedException {
    return isolation.setFenced(false);
  }
}
