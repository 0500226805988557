package io.upm.cli.plugin;

import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.plugin.RollbackTarget;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm plugin rollback}. */
@Command(
    name = "rollback",
    description = {
      "Rolls back to the previously active version, or to another cached one. It"
          + " uses exactly the same build, and doesn't need the plugin's source."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:rejected, or not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {"  upm plugin rollback my-engine", "  upm plugin rollback my-engine 1.0.0"})
public final class PluginRollbackCommand implements Callable<Integer> {
  @Mixin private final PluginSubcommand action = new PluginSubcommand();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "VERSION",
      description = "A version that upm plugin list shows. Default: the previously active version.")
  private @Nullable String version;

  @Override
  public Integer call() throws InterruptedException {
    return action.applyAndWait((client, installation) -> {
      VersionStatus target = RollbackTarget.of(installation.find(), version);
      action
          .out()
          .printf(
              "rolling %s back to version %s (%s)%n",
              action.id(), target.version(), target.digest());
      action.out().flush();
      return installation.setDesiredVersion(target.version(), target.digest(), null);
    });
  }
}
