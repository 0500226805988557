package io.upm.cli.command;

import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm plan}. */
@Command(
    name = "plan",
    description = {
      "Previews the effect of applying manifests: changed fields, Pods that would"
          + " be created, replaced, resized or removed and in which order, and changed"
          + " configuration lines. The API server checks the manifests in a dry run."
    },
    mixinStandardHelpOptions = true,
    exitCodeOnInvalidInput = ExitCodes.FAILURE,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      "0:nothing would change",
      "1:invalid usage, or the manifests are rejected or can't be applied",
      "2:something would change",
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {"  upm plan -f demo.yaml", "  upm plan -f - < demo.yaml"})
public final class PlanCommand implements Callable<Integer> {
  @Mixin private final Planning planning = new Planning();

  @Override
  public Integer call() throws IOException {
    return planning.run();
  }
}
