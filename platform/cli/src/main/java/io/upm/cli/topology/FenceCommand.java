package io.upm.cli.topology;

import io.upm.cli.support.ExitCodes;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm fence}. */
@Command(
    name = "fence",
    description = {
      "Takes a unit out of service until it is unfenced: it is read-only, gets no"
          + " clients, doesn't replicate and is never promoted. The primary can't be"
          + " fenced."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the unit is the primary, its topology doesn't support fencing, or the" + " wait timed out",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {"  upm fence demo-2"})
public final class FenceCommand implements Callable<Integer> {
  @Mixin private final FenceAction isolation = new FenceAction();

  @Override
  public Integer call() throws InterruptedException {
    return isolation.setFenced(true);
  }
}
