package io.upm.acceptance.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The commands that a page tells its reader to run, in their order. */
public final class PageCommands {
  private static final String INDENT = "    ";

  private PageCommands() {}

  /**
   * Returns the words of each line that is indented by four spaces and outside of code fences.
   * Quoted arguments are not supported.
   */
  public static List<List<String>> of(String page) {
    try {
      return Files.readString(Path.of("..", "docs", page))
          .replaceAll("(?s)```.*?```", "")
          .lines()
          .filter(line -> line.startsWith(INDENT) && !line.isBlank())
          .map(line -> List.of(line.strip().split(" +")))
          .toList();
    } catch (IOException e) {
      throw new AssertionError(page, e);
    }
  }
}
