package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.WaitOptions;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code upm upgrade}. */
@Command(
    name = "upgrade",
    description = {
      "Changes the engine's version in a rolling update, with the primary last. First it checks the new image, the configuration and the data while the previous version serves, and changes nothing if that fails. An irreversible upgrade starts with a backup. For a set without spec.backup, it asks instead."
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the spec was refused, the check failed, a unit could not start, or the change was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER,
      "5:--check has passed, but the upgrade is irreversible, and needs spec.backup or --yes"
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm upgrade demo --to 1.2.4 --check",
      "  upm upgrade demo --to 1.2.4",
      "  upm upgrade demo --to 1.2.4 --image registry.example.com/mine:1.2.4"
    })
public final class UpgradeCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin final RefusalOverride override = new RefusalOverride();

  // The standard help options are not used, because their --version would silently do nothing.
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help message and exit.")
  @SuppressWarnings("UnusedVariable") // picocli prints the help
  private boolean help;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the UnitSet.")
  private String name;

  @Option(
      names = {"--to", "--version"},
      paramLabel = "VERSION",
      required = true,
      description = "The new version, as in spec.version.")
  private String version;

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "Image with that version, for a set that has its own image.")
  private @Nullable String image;

  @Option(
      names = "--check",
      description =
          "Only checks the upgrade, and says whether it is irreversible. The spec stays as it is.")
  private boolean checkOnly;

  @Override
  public Integer call() throws InterruptedException {
    if (checkOnly && !waiting.waits()) {
      throw new CliException(
          ExitCodes.USAGE, "--check waits for its result, so it can't be used with --wait=false");
    }
    try (KubernetesClient client = connection.open()) {
      var change = new SetChange(client, connection.namespace(client), spec.commandLine(), waiting);
      var upgrade =
          new UpgradeAction(
              change, name, version.strip(), Optional.ofNullable(image).map(String::strip));
      if (checkOnly) {
        return upgrade.checkOnly(override.isGiven());
      }
      if (waiting.waits()) {
        upgrade.checkAndUpgrade();
      } else {
        upgrade.start(override.isGiven());
      }
      return ExitCodes.OK;
    }
  }
}
