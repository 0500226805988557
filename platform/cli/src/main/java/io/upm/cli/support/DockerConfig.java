package io.upm.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names the file with credentials for registries and web servers. */
public final class DockerConfig {
  private static final String EMPTY_CONFIG = "{}";

  @Option(
      names = "--docker-config",
      paramLabel = "FILE",
      description =
          "Docker configuration file with credentials for registries and web servers."
              + " Default: $$DOCKER_CONFIG/config.json, or else ~/.docker/config.json."
              + " Credential helpers are not used.")
  private @Nullable Path file;

  /**
   * Returns the content of the file.
   *
   * @throws CliException if it can't be read or is not JSON
   */
  public String read() {
    if (file != null) {
      return read(file);
    }
    Path directory =
        Optional.ofNullable(System.getenv("DOCKER_CONFIG"))
            .map(Path::of)
            .orElse(Path.of(System.getProperty("user.home"), ".docker"));
    Path defaultFile = directory.resolve("config.json");
    return Files.exists(defaultFile) ? read(defaultFile) : EMPTY_CONFIG;
  }

  private static String read(Path from) {
    try {
      String text = Files.readString(from);
      new JsonMapper().readTree(text);
      return text;
    } catch (JsonProcessingException e) {
      // The parser's message is omitted because it quotes the file, which holds passwords.
      throw usageError(from, "is not a Docker configuration file: it is not valid JSON");
    } catch (IOException e) {
      throw usageError(from, "can't be read: " + e.getClass().getSimpleName());
    }
  }

  private static CliException usageError(Path file, String problem) {
    return new CliException(ExitCodes.USAGE, "--docker-config: %s %s".formatted(file, problem));
  }
}
