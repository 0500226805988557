package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.Assignments;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Quantities;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.SetSelector;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.fleet.FleetEdit;
import io.upm.operations.operation.SetEdit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code upm set}. */
@Command(
    name = "set",
    description = {
      "Changes parameters, resources, the storage size or the image of a UnitSet, and waits until that is in effect. It says so if a parameter needs a restart.",
      WaveOptions.HELP + " To resume, repeat the command."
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
      "  upm set demo max_connections=500",
      "  upm set demo --unset max_connections",
      "  upm set demo --memory 4Gi --cpu 2 --storage-size 50Gi",
      "  upm set -A -l tier=test --type my-engine max_connections=500"
    })
public final class SetCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin final RefusalOverride override = new RefusalOverride();
  @Mixin private final SetSelector selector = new SetSelector();
  @Mixin private final WaveOptions waves = new WaveOptions();

  // The standard help options are not used, because their --version would silently do nothing.
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help message and exit.")
  @SuppressWarnings("UnusedVariable") // picocli prints the help
  private boolean help;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of the UnitSet." + SetSelector.INSTEAD_OF_NAME)
  private @Nullable String name;

  @Parameters(
      index = "1..*",
      paramLabel = "PARAMETER=VALUE",
      description = "Engine parameters. upm parameters lists them.")
  private List<String> assignments = List.of();

  @Option(
      names = "--unset",
      paramLabel = "PARAMETER",
      description = "Returns a parameter to its default. Can be repeated.")
  private List<String> unset = List.of();

  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      converter = Quantities.Size.class,
      description = "Memory request and limit of each unit, such as 4Gi.")
  private @Nullable String memory;

  @Option(
      names = "--cpu",
      paramLabel = "CPU",
      converter = Quantities.Cpu.class,
      description =
          "CPU request of each unit, such as 2 or 500m. An existing CPU limit gets the same value.")
  private @Nullable String cpu;

  @Option(
      names = "--storage-size",
      paramLabel = "SIZE",
      converter = Quantities.Size.class,
      description = "Size of each unit's volume, such as 50Gi. It can only grow.")
  private @Nullable String storageSize;

  @Option(
      names = "--volume",
      paramLabel = "VOLUME",
      description = "The volume that --storage-size changes. Default: the data volume.")
  private @Nullable String volume;

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "Image of the engine. An empty text returns to the installation's image.")
  private @Nullable String image;

  @Option(
      names = "--disposable",
      negatable = true,
      description =
          "Declares that losing the data is acceptable, which ends the warning and the alert about missing backups.")
  private @Nullable Boolean disposable;

  @Override
  public Integer call() throws InterruptedException {
    if (selector.selectsMany()) {
      return changeFleet();
    }
    String set = selector.requireName(name, WaveOptions.NAMES);
    Map<String, String> parameters = Assignments.flat(assignments);
    requireChange(parameters);
    try (KubernetesClient client = connection.open()) {
      return new SetChange(client, connection.namespace(client), spec.commandLine(), waiting)
          .apply(set, edit -> edit(edit, unset, parameters), "changing " + set);
    }
  }

  /** Without a name, the first argument is a parameter too. */
  private int changeFleet() throws InterruptedException {
    selector.requireNoName(name != null && name.contains("=") ? null : name, List.of());
    Map<String, String> parameters =
        Assignments.flat(Stream.concat(Stream.ofNullable(name), assignments.stream()).toList());
    requireChange(parameters);
    var change =
        new FleetEdit(
            edit -> edit(edit, unset.stream().filter(edit::hasParameter).toList(), parameters));
    return new FleetAction(spec, connection, selector, waves, waiting, override)
        .run("Change", _ -> change);
  }

  private void requireChange(Map<String, String> parameters) {
    if (volume != null && storageSize == null) {
      throw new CliException(ExitCodes.USAGE, "--volume needs --storage-size");
    }
    if (parameters.isEmpty()
        && unset.isEmpty()
        && Stream.of(memory, cpu, storageSize, image, disposable).allMatch(Objects::isNull)) {
      throw new CliException(
          ExitCodes.USAGE,
          "nothing to change. Add PARAMETER=VALUE, --unset, --memory, --cpu, --storage-size, --image or --disposable");
    }
  }

  private void edit(SetEdit edit, List<String> removed, Map<String, String> parameters) {
    removed.forEach(edit::removeParameter);
    parameters.forEach(edit::parameter);
    Optional.ofNullable(memory).ifPresent(edit::memory);
    Optional.ofNullable(cpu).ifPresent(edit::cpu);
    Optional.ofNullable(storageSize)
        .ifPresent(size -> edit.storageSize(Optional.ofNullable(volume), size));
    Optional.ofNullable(image).map(String::strip).ifPresent(edit::image);
    Optional.ofNullable(disposable).ifPresent(edit::disposable);
  }
}
