package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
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
      "Changes the engine's version in a rolling update, with the primary last. A version that can't read the data is refused."
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the spec was refused, or the change was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {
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

  @Override
  public Integer call() throws InterruptedException {
    String target = version.strip();
    try (KubernetesClient client = connection.open()) {
      var change = new SetChange(client, connection.namespace(client), spec.commandLine(), waiting);
      String current = change.read(name).effectiveSpec().version();
      return change.apply(
          name,
          edit -> {
            Optional.ofNullable(image).map(String::strip).ifPresent(edit::image);
            edit.version(target);
          },
          current.equals(target)
              ? "%s already has version %s in its spec".formatted(name, target)
              : "upgrading %s from %s to %s".formatted(name, current, target));
    }
  }
}
