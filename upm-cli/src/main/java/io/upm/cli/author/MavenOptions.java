package io.upm.cli.author;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of the commands that build a plugin's project. */
final class MavenOptions {
  @Option(names = "--offline", description = "Uses only Maven's local repository.")
  private boolean offline;

  @Option(
      names = "--repository",
      paramLabel = "REPOSITORY",
      description =
          "Maven repository with UPM's artifacts: a directory or a URL. When not given, the one"
              + " that a release of this tool brings along.")
  private @Nullable String repository = System.getProperty("upm.repository");

  /** What Maven is told by them. */
  List<String> arguments() {
    var arguments = new ArrayList<String>();
    if (offline) {
      arguments.add("--offline");
    }
    arguments.addAll(repositoryArguments(repository));
    return arguments;
  }

  /** The project's profile "upm-repository" takes it; a file is there without a network, too. */
  static List<String> repositoryArguments(@Nullable String repository) {
    if (repository == null) {
      return List.of();
    }
    String url = repository.contains("://") ? repository : Path.of(repository).toUri().toString();
    return List.of("-Dupm.repository=" + url, "-Daether.offline.protocols=file");
  }
}
