package io.upm.acceptance.author;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.cli.UpmCli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * {@code examples/replicas-plugin}, which {@code docs/plugins/replicas.md} explains, is built
 * outside of this project, and passes its tests and the TCK.
 */
@Tag("authors")
class ReplicasProjectIT {
  private static final Path EXAMPLE = Path.of("..", "examples", "replicas-plugin");
  private static final Pattern UPM_VERSION = Pattern.compile("<upm.version>(.+)</upm.version>");

  @TempDir private Path directory;

  @Test
  void buildsAndPassesTheTckWithItsTopology() throws IOException {
    Matcher found = UPM_VERSION.matcher(Files.readString(EXAMPLE.resolve("pom.xml")));
    assertThat(found.find()).isTrue();
    String version = found.group(1);
    assumeTrue(LocalRepository.isBuilt(version), "UPM's jars are made by mvn package");
    Path project = directory.resolve("project");
    try (var files = Files.walk(EXAMPLE)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(EXAMPLE.resolve("target"))) {
          Path copy = project.resolve(EXAMPLE.relativize(file).toString());
          Files.createDirectories(Objects.requireNonNull(copy.getParent()));
          Files.copy(file, copy);
        }
      }
    }
    Path repository = LocalRepository.make(directory.resolve("repository"), version);
    Path config = Files.createDirectories(project.resolve(".mvn")).resolve("maven.config");
    Files.writeString(config, "-Dmaven.repo.local=%s\n".formatted(repository));
    var out = new StringWriter();
    var err = new StringWriter();
    CommandLine tool = UpmCli.commandLine();
    tool.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));

    int code = tool.execute("plugin", "build", project.toString());

    assertThat(code).as("%s%s", out, err).isZero();
    assertThat(out.toString())
        .contains("TCK       config, life cycle, actions, topology proven by ");
  }
}
