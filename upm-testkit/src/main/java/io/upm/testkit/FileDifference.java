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
    for (int at = 0; at < files.size(); at++) {
      ConfigFile file = files.get(at);
      ConfigFile other = again.get(at);
      if (!file.content().equals(other.content())) {
        return Optional.of(line(file, other));
      }
      if (file.secret() != other.secret()) {
        return Optional.of("%s is secret in only one rendering".formatted(file.path()));
      }
    }
    return Optional.empty();
  }

  private static String line(ConfigFile file, ConfigFile other) {
    // Keep trailing empty lines, so that a missing final newline counts as a difference.
    String[] lines = file.content().split("\n", -1);
    String[] others = other.content().split("\n", -1);
    int at = 0;
    while (at < Math.min(lines.length, others.length) && lines[at].equals(others[at])) {
      at++;
    }
    return "%s, line %d: %s, then %s"
        .formatted(file.path(), at + 1, quoted(lines, at), quoted(others, at));
  }

  private static String quoted(String[] lines, int at) {
    return at < lines.length ? '"' + lines[at] + '"' : "no such line";
  }
}
