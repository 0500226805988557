package io.upm.cli.plugin;

import io.upm.cli.support.ExitCodes;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm plugin upgrade}. */
@Command(
    name = "upgrade",
    description = {
      "Upgrades a plugin to another version. The current version stays active"
          + " until the new one has passed all checks. If the new one is rejected,"
          + " nothing changes. Units then change one at a time, and a version that fails is rolled back."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:rejected, rolled back, or not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = "  upm plugin upgrade my-engine 1.1.0")
public final class PluginUpgradeCommand implements Callable<Integer> {
  @Mixin private final PluginSubcommand action = new PluginSubcommand();

  @Parameters(index = "1", paramLabel = "VERSION", description = "Version to upgrade to.")
  private String version;

  @Option(
      names = "--source",
      paramLabel = "SOURCE",
      description = "A new source. Default: the current source.")
  private @Nullable String source;

  @Option(
      names = "--digest",
      paramLabel = "DIGEST",
      description = "Expected digest of the zip, as sha256:…. Any other content is rejected.")
  private @Nullable String digest;

  @Override
  public Integer call() throws InterruptedException {
    return action.applyAndWait((client, installation) -> {
      installation.find();
      return installation.setDesiredVersion(version, digest, source);
    });
  }
}
