package io.upm.cli.author;

import io.fabric8.kubernetes.client.Config;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.ShellWords;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the scenario suite of a plugin's project with Maven, in the cluster that the tool is
 * connected to.
 */
final class ScenarioLauncher {
  /** Named as text, because that class depends on all commands. */
  static final String TOOL_MAIN_CLASS = "io.upm.cli.UpmCli";

  private static final String ADAPTER_SUFFIX = "ScenariosIT.java";

  private final Path directory;
  private final Map<String, String> clusterVariables;

  /**
   * @throws CliException if the project has no adapter, or the cluster has no kubeconfig file
   */
  ScenarioLauncher(Path directory, Config cluster) throws IOException {
    if (!hasAdapter(directory.resolve("src/test/java"))) {
      throw new CliException(
          ExitCodes.USAGE,
          "--scenarios: %s has no src/test/java/**/*%s. Add a class that extends ScenarioSuite; upm plugin init creates an example."
              .formatted(directory, ADAPTER_SUFFIX));
    }
    if (cluster.getFile() == null) {
      throw new CliException(
          ExitCodes.USAGE,
          "--scenarios: the suite needs a kubeconfig file. Name one with --kubeconfig.");
    }
    this.directory = directory;
    clusterVariables =
        Map.of(
            "UPM_KUBECONFIG",
            cluster.getFile().getAbsolutePath(),
            "UPM_CONTEXT",
            cluster.getCurrentContext().getName());
  }

  /**
   * @param selection ids of scenarios, or an empty string for all
   */
  void run(List<String> mavenArguments, String selection) throws IOException, InterruptedException {
    var arguments = new ArrayList<>(mavenArguments);
    arguments.addAll(List.of("-Dtest=**/*" + ADAPTER_SUFFIX, "-Dupm.scenarios=" + selection));
    ProcessBuilder maven = new PluginProject(directory).maven(arguments, "test");
    maven.environment().putAll(clusterVariables);
    maven
        .environment()
        .merge(
            "PATH", writeToolScript().toString(), (path, tool) -> tool + File.pathSeparator + path);
    if (maven.start().waitFor() != 0) {
      throw new CliException(
          ExitCodes.FAILURE,
          "The scenarios failed. The reports are in %s."
              .formatted(directory.resolve("target/surefire-reports")));
    }
  }

  /**
   * Writes a script named "upm" that runs this tool, because the suite runs the commands from hints
   * under that name. Returns the script's directory.
   */
  private Path writeToolScript() throws IOException {
    Path folder =
        Files.createDirectories(directory.resolve("target/scenario-tools").toAbsolutePath());
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator));
    String command =
        Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                classPath,
                TOOL_MAIN_CLASS)
            .map(ShellWords::quote)
            .collect(Collectors.joining(" "));
    Path script =
        Files.writeString(folder.resolve("upm"), "#!/bin/sh\nexec %s \"$@\"\n".formatted(command));
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    return folder;
  }

  private static boolean hasAdapter(Path sources) throws IOException {
    if (!Files.isDirectory(sources)) {
      return false;
    }
    try (Stream<Path> files = Files.walk(sources)) {
      return files.anyMatch(file -> file.toString().endsWith(ADAPTER_SUFFIX));
    }
  }
}
