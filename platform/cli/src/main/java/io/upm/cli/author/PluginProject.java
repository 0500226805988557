package io.upm.cli.author;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.runtime.plan.WorkDirectories;
import java.io.IOException;
import java.io.PrintWriter;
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
import java.util.stream.Stream;

/** A plugin's Maven project on this machine. */
final class PluginProject {
  private static final String TARGET = "target";
  private static final String SUFFIX = ".zip";

  /** The test kit writes each CRD to a file with the CRD's name and this suffix. */
  private static final String CRD_SUFFIX = ".yaml";

  private final Path directory;

  /**
   * @throws CliException if the directory has no Maven project
   */
  PluginProject(Path directory) {
    if (!Files.isRegularFile(directory.resolve("pom.xml"))) {
      throw new CliException(
          ExitCodes.FAILURE,
          "%s has no pom.xml. To create a project, run: upm plugin init my-engine"
              .formatted(directory));
    }
    this.directory = directory;
  }

  /**
   * Builds the project and runs the TCK.
   *
   * @param arguments additional Maven arguments
   * @return the plugin's zip
   * @throws CliException if the build fails or produces no zip
   */
  Path build(List<String> arguments, PrintWriter progress)
      throws IOException, InterruptedException {
    Map<Path, FileTime> before = zips();
    progress.println("building " + directory);
    progress.flush();
    deletePreviousOutput();
    Process maven = command(arguments, "verify").redirectErrorStream(true).start();
    var steps = new MavenProgress();
    try (var output = maven.inputReader()) {
      output
          .lines()
          .flatMap(line -> steps.translate(line).stream())
          .forEach(line -> {
            progress.println(line);
            progress.flush();
          });
    }
    int code = maven.waitFor();
    if (code != 0) {
      throw new CliException(ExitCodes.FAILURE, "Maven failed with exit code %d".formatted(code));
    }
    return findBuiltZip(before);
  }

  /**
   * Maven keeps the copy of a deleted resource, and would pack it again. Its goal "clean" would
   * also delete the zips of previous versions.
   */
  private void deletePreviousOutput() throws IOException {
    for (String name : List.of("classes", "test-classes", "tck")) {
      Path output = directory.resolve(TARGET, name);
      if (Files.exists(output)) {
        WorkDirectories.delete(output);
      }
    }
  }

  /** Returns the names of the project's topology CRDs. */
  Set<String> crdNames() throws IOException {
    Path folder = directory.resolve("crds");
    if (!Files.isDirectory(folder)) {
      return Set.of();
    }
    try (var files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(CRD_SUFFIX))
          .map(name -> name.substring(0, name.length() - CRD_SUFFIX.length()))
          .collect(Collectors.toSet());
    }
  }

  /** Returns a quiet Maven that inherits this tool's output streams. */
  ProcessBuilder maven(List<String> arguments, String phase) {
    var quiet = new ArrayList<>(List.of("--quiet", "--no-transfer-progress"));
    quiet.addAll(arguments);
    return command(quiet, phase).inheritIO();
  }

  /** Maven uses this tool's Java if that is a JDK. */
  private ProcessBuilder command(List<String> arguments, String phase) {
    Path wrapper = directory.resolve("mvnw").toAbsolutePath();
    var command = new ArrayList<String>();
    command.add(Files.isExecutable(wrapper) ? wrapper.toString() : "mvn");
    command.add("--batch-mode");
    command.addAll(arguments);
    command.add(phase);
    var builder = new ProcessBuilder(command).directory(directory.toFile());
    Path java = Path.of(System.getProperty("java.home"));
    if (Files.isExecutable(java.resolve("bin").resolve("javac"))) {
      builder.environment().put("JAVA_HOME", java.toString());
      // This Java would warn about Maven's own libraries.
      builder
          .environment()
          .merge(
              "MAVEN_OPTS",
              "--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"
                  + systemCasOption(),
              (own, added) -> added + " " + own);
    }
    return builder;
  }

  /** The system's Java trusts a mirror's private CA, and this one must too. */
  private static String systemCasOption() {
    return Stream.of("/etc/ssl/certs/java/cacerts", "/etc/pki/java/cacerts")
        .filter(file -> Files.isReadable(Path.of(file)))
        .findFirst()
        .map(file -> " -Djavax.net.ssl.trustStore=" + file)
        .orElse("");
  }

  /**
   * Returns the zip that this build wrote. The directory may also contain zips of previous
   * versions.
   */
  private Path findBuiltZip(Map<Path, FileTime> before) throws IOException {
    Map<Path, FileTime> zips = zips();
    List<Path> written =
        zips.entrySet().stream()
            .filter(zip -> !zip.getValue().equals(before.get(zip.getKey())))
            .map(Map.Entry::getKey)
            .toList();
    List<Path> candidates = written.isEmpty() ? List.copyOf(zips.keySet()) : written;
    if (candidates.isEmpty()) {
      throw new CliException(
          ExitCodes.FAILURE,
          ("Maven produced no %s in %s. The project's pom.xml must build the plugin's"
                  + " zip, like the one that upm plugin init creates.")
              .formatted(SUFFIX, directory.resolve(TARGET)));
    }
    if (candidates.size() > 1) {
      throw new CliException(
          ExitCodes.FAILURE,
          "there are several zips. Remove all but the plugin's zip, then build again: %s"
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
