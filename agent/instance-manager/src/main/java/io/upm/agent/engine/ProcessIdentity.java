package io.upm.agent.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Identifies a process uniquely. Process ids are reused, but never with the same start time.
 *
 * @param pid process id
 * @param startTicks clock ticks from boot to its start, as in {@code /proc/<pid>/stat}
 */
public record ProcessIdentity(long pid, long startTicks) {
  /**
   * Index of the start time among the fields after the program's name. In proc(5), it is field 22.
   */
  private static final int START_TIME_FIELD = 19;

  /** Parses the launcher's pid file: both numbers, separated by a space. */
  static Optional<ProcessIdentity> parse(String record) {
    String[] parts = record.strip().split(" ", -1);
    if (parts.length != 2 || !parts[0].matches("\\d{1,10}") || !parts[1].matches("\\d{1,18}")) {
      return Optional.empty();
    }
    return Optional.of(new ProcessIdentity(Long.parseLong(parts[0]), Long.parseLong(parts[1])));
  }

  /** Returns whether the process exists, even as a zombie. */
  boolean exists() {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
      // The name is in parentheses and may contain any character.
      List<String> fields = List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
      return fields.size() > START_TIME_FIELD
          && fields.get(START_TIME_FIELD).equals(Long.toString(startTicks));
    } catch (IOException e) {
      return false;
    }
  }
}
