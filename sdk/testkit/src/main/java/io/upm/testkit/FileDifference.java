package io.upm.testkit;

import io.upm.spi.config.ConfigFile;
import java.util.List;
import java.util.Optional;

/** Finds where two renderings of one configuration differ. Pure. */
final class FileDifference {
  private FileDifference() {}

  /**
   * Returns both versions of the first line that differs, which is hard to find in two whole files.
   */
  static Optional<String> first(List<ConfigFile> files, List<ConfigFile> again) {
    List<String> paths = files.stream().map(ConfigFile::path).toList();
    List<String> pathsAgain = again.stream().map(ConfigFile::path).toList();
    if (!paths.equals(pathsAgain)) {
      return Optional.of("files %s, then %s".formatted(paths, pathsAgain));
    }
    for (int index = 0; index < files.size(); index++) {
      ConfigFile file = files.get(index);
      ConfigFile other = again.get(index);
      if (!file.content().equals(other.content())) {
        return Optional.of(firstDifferentLine(file, other));
      }
      if (file.secret() != other.secret()) {
        return Optional.of("%s is secret in only one rendering".formatted(file.path()));
      }
    }
    return Optional.empty();
  }

  private static String firstDifferentLine(ConfigFile file, ConfigFile other) {
    // Keep trailing empty lines, so that a missing final newline counts as a difference.
    String[] lines = file.content().split("\n", -1);
    String[] others = other.content().split("\n", -1);
    int index = 0;
    while (index < Math.min(lines.length, others.length) && lines[index].equals(others[index])) {
      index++;
    }
    return "%s, line %d: %s, then %s"
        .formatted(file.path(), index + 1, quoted(lines, index), quoted(others, index));
  }

  private static String quoted(String[] lines, int index) {
    return index < lines.length ? '"' + lines[index] + '"' : "no such line";
  }
}
