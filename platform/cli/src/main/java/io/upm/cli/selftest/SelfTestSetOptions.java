package io.upm.cli.selftest;

import io.upm.cli.change.CreateCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Quantities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The options of {@code upm selftest} that describe its UnitSets. */
final class SelfTestSetOptions {
  @Option(
      names = "--version",
      paramLabel = "[ENGINE=]VERSION",
      description = "Engine version. Default: that of a new set.")
  private List<String> versions = List.of();

  @Option(
      names = "--edition",
      paramLabel = "[ENGINE=]EDITION",
      description = "Edition of the engine. Default: the standard one.")
  private List<String> editions = List.of();

  @Option(
      names = "--image",
      paramLabel = "[ENGINE=]IMAGE",
      description = "Image of the engine. Default: the installation's.")
  private List<String> images = List.of();

  @Option(
      names = "--memory",
      paramLabel = "[ENGINE=]SIZE",
      description = "Memory of each unit. Default: that of a new set.")
  private List<String> memories = List.of();

  @Option(
      names = "--storage-class",
      paramLabel = "CLASS",
      description = "Storage class. Default: the cluster's default class.")
  private String storageClass = "";

  @Option(
      names = "--storage-size",
      paramLabel = "SIZE",
      converter = Quantities.Size.class,
      description = "Size of each data volume. Default: as for upm create.")
  private @Nullable String storageSize;

  @Option(
      names = "--image-pull-secret",
      paramLabel = "NAME",
      description = "Secret in --namespace with credentials for the registry. Can be repeated.")
  private List<String> pullSecrets = List.of();

  List<String> pullSecrets() {
    return pullSecrets.stream()
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
  }

  Optional<String> storageClass() {
    return Optional.of(storageClass.strip()).filter(name -> !name.isEmpty());
  }

  /**
   * Returns the options of {@code upm create} for one of the tested engines.
   *
   * @throws CliException if a value is invalid, or doesn't belong to exactly one tested engine
   */
  List<String> createOptions(String engine, List<String> tested) {
    var options = new ArrayList<String>();
    new TreeMap<>(
            Map.of(
                "--version",
                versions,
                "--edition",
                editions,
                "--image",
                images,
                "--memory",
                memories))
        .forEach((option, values) ->
            Optional.ofNullable(byEngine(option, values, tested).get(engine))
                .ifPresent(value -> options.add(option + "=" + value)));
    storageClass().ifPresent(name -> options.add("--storage-class=" + name));
    if (storageSize != null) {
      options.add("--storage-size=" + storageSize);
    }
    try {
      new CommandLine(new CreateCommand())
          .parseArgs(Stream.concat(Stream.of(engine), options.stream()).toArray(String[]::new));
    } catch (CommandLine.ParameterException e) {
      throw new CliException(ExitCodes.USAGE, String.valueOf(e.getMessage()));
    }
    return options;
  }

  private static Map<String, String> byEngine(
      String option, List<String> values, List<String> tested) {
    var byEngine = new HashMap<String, String>();
    for (String text : values) {
      int equals = text.indexOf('=');
      String engine =
          equals < 0
              ? tested.getFirst()
              : text.substring(0, equals).strip().toLowerCase(Locale.ROOT);
      String value = text.substring(equals + 1).strip();
      boolean ambiguous = equals < 0 && tested.size() > 1;
      if (ambiguous
          || value.isEmpty()
          || !tested.contains(engine)
          || byEngine.containsKey(engine)) {
        throw new CliException(
            ExitCodes.USAGE,
            "%s: \"%s\" is not allowed: use ENGINE=VALUE, at most once for each of: %s"
                .formatted(option, text, String.join(", ", tested)));
      }
      byEngine.put(engine, value);
    }
    return byEngine;
  }
}
