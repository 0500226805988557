package io.upm.cli.author;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A plugin's project on this machine, which Maven builds. */
final class PluginProject {
  private static final String TARGET = "target";
  private static final String SUFFIX = ".zip";

  /** The test kit writes each to a file of its name. */
  private static final String DEFINITION = ".yaml";

  private final Path directory;

  /**
   * @throws CliException when there is no project
   */
  PluginProject(Path directory) {
    if (!Files.isRegularFile(directory.resolve("pom.xml"))) {
      throw new CliException(
          ExitCodes.TROUBLE,
          "%s holds no pom.xml; to make a project: upm plugin init my-engine".formatted(directory));
    }
    this.directory = directory;
  }

  /**
   * Builds it, the TCK included.
   *
   * @param arguments for Maven, beside the usual ones
   * @return the zip
   * @throws CliException when there is none afterwards
   */
  Path build(List<String> arguments) throws IOException, InterruptedException {
    Map<Path, FileTime> before = zips();
    int code = maven(arguments, "verify").start().waitFor();
    if (code != 0) {
      throw new CliException(ExitCodes.TROUBLE, "Maven ended with exit code %d".formatted(code));
    }
    return written(before);
  }

  /** Names of the definitions that it has for its topologies. */
  Set<String> definitions() throws IOException {
    Path folder = directory.resolve("crds");
    if (!Files.isDirectory(folder)) {
      return Set.of();
    }
    try (var files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(DEFINITION))
          .map(name -> name.substring(0, name.length() - DEFINITION.length()))
          .collect(Collectors.toSet());
    }
  }

  /**
   * What Maven says goes where this tool's output goes; it uses this tool's Java if that is a JDK.
   */
  ProcessBuilder maven(List<String> arguments, String phase) {
    Path wrapper = directory.resolve("mvnw").toAbsolutePath();
    var command = new ArrayList<String>();
    command.add(Files.isExecutable(wrapper) ? wrapper.toString() : "mvn");
    command.addAll(List.of("--batch-mode", "--quiet", "--no-transfer-progress"));
    command.addAll(arguments);
    command.add(phase);
    var builder = new ProcessBuilder(command).directory(directory.toFile()).inheritIO();
    Path java = Path.of(System.getProperty("java.home"));
    if (Files.isExecutable(java.resolve("bin").resolve("javac"))) {
      builder.environment().put("JAVA_HOME", java.toString());
    }
    return builder;
  }

  /** The one that this build wrote: those of earlier versions stay beside it. */
  private Path written(Map<Path, FileTime> before) throws IOException {
    Map<Path, FileTime> zips = zips();
    List<Path> written =
        zips.entrySet().stream()
            .filter(zip -> !zip.getValue().equals(before.get(zip.getKey())))
            .map(Map.Entry::getKey)
            .toList();
    List<Path> candidates = written.isEmpty() ? List.copyOf(zips.keySet()) : written;
    if (candidates.isEmpty()) {
      throw new CliException(
          ExitCodes.TROUBLE,
          "Maven left no %s in %s: the project's pom.xml has to make the plugin's zip, as that of upm plugin init does"
              .formatted(SUFFIX, directory.resolve(TARGET)));
    }
    if (candidates.size() > 1) {
      throw new CliException(
          ExitCodes.TROUBLE,
          "which one is the plugin's zip? Remove the others, then build again: %s"
              .formatted(
                  candidates.stream().map(Path::toString).collect(Collectors.joining(", "))));
    }
    return candidates.getFirst();
  }

  private SortedMap<Path, FileTime> zips() throws IOException {
    Path target = directory.resolve(TARGET);
    var zips = new TreeMap<Path, FileTime>();
    if (Files.isDirectory(target)) {
      try (var files = Files.list(target)) {
        for (Path file : files.filter(one -> one.toString().endsWith(SUFFIX)).toList()) {
          zips.put(file, Files.getLastModifiedTime(file));
        }
      }
    }
    return zips;
  }
}
