package io.upm.cli.author;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the commands that build a plugin project. */
final class MavenOptions {
  @Option(names = "--offline", description = "Uses only Maven's local repository.")
  private boolean offline;

  @Option(
      names = "--repository",
      paramLabel = "REPOSITORY",
      description =
          "Maven repository with UPM's artifacts: a directory or a URL. Default: the"
              + " repository that is bundled with a release of this tool.")
  private @Nullable String repository = System.getProperty("upm.repository");

  @Option(
      names = "--test-image",
      paramLabel = "IMAGE",
      description =
          "Also tests the plugin against its running engine, in this local image. It needs Docker or Podman. Default: upm.engine.image in pom.xml.")
  private String testImage = "";

  /** Returns the Maven arguments for these options. */
  List<String> arguments() {
    var arguments = new ArrayList<String>();
    if (offline) {
      arguments.add("--offline");
    }
    if (!testImage.isBlank()) {
      arguments.add("-Dupm.engine.image=" + testImage.strip());
    }
    arguments.addAll(repositoryArguments(repository));
    return arguments;
  }

  /**
   * The project's profile "upm-repository" reads the property. A file repository also works
   * offline.
   */
  static List<String> repositoryArguments(@Nullable String repository) {
    if (repository == null) {
      return List.of();
    }
    String url = repository.contains("://") ? repository : Path.of(repository).toUri().toString();
    return List.of("-Dupm.repository=" + url, "-Daether.offline.protocols=file");
  }
}
