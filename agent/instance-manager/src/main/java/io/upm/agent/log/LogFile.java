package io.upm.agent.log;

import java.nio.file.Path;

/**
 * A log file of the engine.
 *
 * @param path its path
 * @param unit name of the unit that writes it
 */
public record LogFile(Path path, String unit) {
  private static final String SUFFIX = ".log";

  /** Returns the log's name: {@code slow} for {@code slow.log}. */
  String source() {
    String name = String.valueOf(path.getFileName());
    return name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
  }

  /** Returns its path after rotation. */
  Path rotated() {
    return path.resolveSibling(path.getFileName() + ".1");
  }
}
