package io.upm.cli.change;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.cli.support.Assignments;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Quantities;
import io.upm.operations.planner.CreatePlanner;
import io.upm.operations.planner.KnownEngine;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code upm create} that become a spec. Omitted ones stay out of the manifest. */
final class SetOptions {

  @Option(
      names = "--units",
      paramLabel = "NUMBER",
      description = "Number of units. Default: 1, or the minimum of --mode.")
  private @Nullable Integer units;

  @Option(
      names = "--storage-size",
      paramLabel = "SIZE",
      converter = Quantities.Size.class,
      description =
          "Size of each unit's data volume. Default: "
              + CreatePlanner.DEFAULT_STORAGE_SIZE
              + ", or no PVC for a stateless engine.")
  private @Nullable String storageSize;

  @Option(
      names = "--storage-class",
      paramLabel = "CLASS",
      description = "Storage class. Default: the cluster's default class.")
  private @Nullable String storageClass;

  @Option(
      names = "--version",
      paramLabel = "VERSION",
      description = "Engine version. Default: the installation's for this engine and edition.")
  private @Nullable String version;

  @Option(
      names = "--edition",
      paramLabel = "EDITION",
      description =
          "Edition of the engine, such as a fork with its own versions. Default: community, the standard edition.")
  private @Nullable String edition;

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      description = "Replication or cluster mode. Default: the plugin's. upm explain lists them.")
  private @Nullable String mode;

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "Image of the engine. Default: the installation's.")
  private @Nullable String image;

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
      description = "CPU request of each unit, such as 2 or 500m.")
  private @Nullable String cpu;

  @Option(
      names = {"-p", "--parameter"},
      paramLabel = "NAME=VALUE",
      description = "An engine parameter. Can be repeated.")
  private List<String> parameters = List.of();

  ObjectNode databaseSpec(String type, Optional<KnownEngine> facts) {
    return CreatePlanner.spec(
        new CreatePlanner.Request(
            type,
            edition(type, facts),
            text(version),
            text(mode).map(name -> name.toLowerCase(Locale.ROOT)),
            units(),
            text(storageSize),
            text(storageClass),
            text(image),
            tuning()),
        facts);
  }

  private CreatePlanner.Tuning tuning() {
    return new CreatePlanner.Tuning(text(memory), text(cpu), Assignments.flat(parameters));
  }

  ObjectNode proxySpec(String type, Optional<KnownEngine> facts) {
    if (Stream.of(storageSize, storageClass, mode, edition, image).anyMatch(Objects::nonNull)) {
      throw new CliException(
          ExitCodes.USAGE,
          "with --for, the options describe the proxy, which has no --storage-size, --storage-class, --mode, --edition or --image");
    }
    ObjectNode spec = JsonNodeFactory.instance.objectNode().put("type", type);
    text(version).ifPresent(value -> spec.put("version", value));
    units().ifPresent(value -> spec.put("units", value));
    return tuning().addTo(spec, facts);
  }

  /** For an engine that declares no editions, any edition is a suffix of the image's tag. */
  private Optional<String> edition(String type, Optional<KnownEngine> facts) {
    Optional<String> name = text(edition).map(value -> value.toLowerCase(Locale.ROOT));
    List<String> allowed =
        Stream.concat(
                Stream.of("community"),
                facts.stream().flatMap(engine -> engine.editionNames().stream()))
            .toList();
    if (name.isPresent() && allowed.size() > 1 && !allowed.contains(name.get())) {
      throw new CliException(
          ExitCodes.USAGE,
          "--edition: %s has no edition \"%s\". Use one of: %s"
              .formatted(type, name.get(), String.join(", ", allowed)));
    }
    return name;
  }

  private Optional<Integer> units() {
    if (units != null && units < 1) {
      throw new CliException(ExitCodes.USAGE, "--units: must be at least 1, but is " + units);
    }
    return Optional.ofNullable(units);
  }

  private static Optional<String> text(@Nullable String value) {
    return Optional.ofNullable(value).map(String::strip).filter(text -> !text.isEmpty());
  }
}
