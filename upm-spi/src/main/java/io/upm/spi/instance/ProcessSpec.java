package io.upm.spi.instance;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A process to run. The command is never a shell string, and neither arguments nor environment may
 * contain secrets.
 *
 * @param command the program and its arguments; the program is a path, or a name in {@code PATH}
 * @param environment variables that are added to the container's own
 * @param directory the working directory
 */
public record ProcessSpec(List<String> command, Map<String, String> environment, Path directory) {
  public ProcessSpec {
    command = List.copyOf(command);
    if (command.isEmpty()) {
      throw new IllegalArgumentException("command is empty");
    }
    environment = Map.copyOf(environment);
    Objects.requireNonNull(directory, "directory");
  }
}
