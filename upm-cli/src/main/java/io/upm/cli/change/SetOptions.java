package io.upm.cli.change;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.cli.support.Assignments;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Quantities;
import io.upm.spi.engine.Limits;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code upm create} that become a spec. Omitted ones stay out of the manifest. */
final class SetOptions {
  private static final String DEFAULT_STORAGE_SIZE = "10Gi";

  @Option(
      names = "--units",
      paramLabel = "NUMBER",
      description = "Number of units. Default: 1, or the minimum of --mode.")
  private @Nullable Integer units;

  @Option(
      names = "--storage-size",
      paramLabel = "SIZE",
      converter = Quantities.Size.class,
      description = "Size of each unit's data volume. Default: " + DEFAULT_STORAGE_SIZE + ".")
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

  ObjectNode databaseSpec(String type, EngineFacts facts) {
    ObjectNode spec = JsonNodeFactory.instance.objectNode();
    Optional<String> modeName = text(mode).map(name -> name.toLowerCase(Locale.ROOT));
    spec.put("type", type);
    edition(type, facts).ifPresent(value -> spec.put("edition", value));
    text(version).ifPresent(value -> spec.put("version", value));
    spec.put("units", units().or(() -> modeName.map(facts.minimumUnits()::get)).orElse(1));
    spec.put("storageSize", Objects.requireNonNullElse(storageSize, DEFAULT_STORAGE_SIZE));
    text(storageClass).ifPresent(value -> spec.put("storageClassName", value));
    text(image).ifPresent(value -> spec.put("image", value));
    modeName.ifPresent(value -> spec.putObject("topology").put("mode", value));
    addResourcesAndParameters(spec, facts);
    return spec;
  }

  ObjectNode proxySpec(String type, EngineFacts facts) {
    if (Stream.of(storageSize, storageClass, mode, edition, image).anyMatch(Objects::nonNull)) {
      throw new CliException(
          ExitCodes.USAGE,
          "with --for, the options describe the proxy, which has no --storage-size, --storage-class, --mode, --edition or --image");
    }
    ObjectNode spec = JsonNodeFactory.instance.objectNode().put("type", type);
    text(version).ifPresent(value -> spec.put("version", value));
    units().ifPresent(value -> spec.put("units", value));
    addResourcesAndParameters(spec, facts);
    return spec;
  }

  /** For an engine that declares no editions, any edition is a suffix of the image's tag. */
  private Optional<String> edition(String type, EngineFacts facts) {
    Optional<String> name = text(edition).map(value -> value.toLowerCase(Locale.ROOT));
    List<String> allowed =
        Stream.concat(Stream.of("community"), facts.editions().stream()).toList();
    if (name.isPresent() && !facts.editions().isEmpty() && !allowed.contains(name.get())) {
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

  /** The field {@code resources} replaces all defaults, so the omitted one is written too. */
  private void addResourcesAndParameters(ObjectNode spec, EngineFacts facts) {
    if (memory != null || cpu != null) {
      ObjectNode resources = spec.putObject("resources");
      Optional<Limits> defaults = facts.resources();
      text(cpu)
          .or(() ->
              defaults
                  .map(Limits::cpuMillis)
                  .filter(millis -> millis > 0)
                  .map(millis -> millis + "m"))
          .ifPresent(value -> resources.withObjectProperty("requests").put("cpu", value));
      text(memory)
          .or(() ->
              defaults.map(Limits::memoryMiB).filter(size -> size > 0).map(size -> size + "Mi"))
          .ifPresent(value -> {
            resources.withObjectProperty("requests").put("memory", value);
            resources.withObjectProperty("limits").put("memory", value);
          });
    }
    Assignments.flat(parameters)
        .forEach((name, value) -> spec.withObjectProperty("parameters").put(name, value));
  }

  private static Optional<String> text(@Nullable String value) {
    return Optional.ofNullable(value).map(String::strip).filter(text -> !text.isEmpty());
  }
}
