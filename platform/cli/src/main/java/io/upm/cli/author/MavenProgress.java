package io.upm.cli.author;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reduces Maven's output to one line for each slow step, the tests' own output, and the errors. */
final class MavenProgress {
  private static final Pattern GOAL = Pattern.compile("\\[INFO] --- \\S+:([\\w-]+) .*");
  private static final int DOWNLOADS_PER_LINE = 50;
  private static final Map<String, String> STEPS =
      Map.of(
          "compile",
          "compiling",
          "test",
          "running the tests and the TCK",
          "single",
          "packaging the zip",
          "integration-test",
          "running the TCK on the zip");

  private int downloads;

  /** Returns what to print for a line of Maven. */
  Optional<String> translate(String output) {
    // Debian's Maven writes colour codes even in batch mode.
    String line = output.replaceAll("\\e\\[[\\d;]*m", "");
    Matcher goal = GOAL.matcher(line);
    if (goal.matches()) {
      return Optional.ofNullable(STEPS.get(goal.group(1)));
    }
    if (line.startsWith("[INFO] Downloaded from") && ++downloads % DOWNLOADS_PER_LINE == 1) {
      return Optional.of("downloading libraries: %d so far".formatted(downloads));
    }
    return line.isBlank() || line.startsWith("[INFO]") || line.startsWith("[WARNING]")
        ? Optional.empty()
        : Optional.of(line);
  }
}
