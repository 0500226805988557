package io.upm.plugin.kit.config;

import io.upm.plugin.kit.FileWork;
import io.upm.spi.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A configuration file with one {@code name = value} on each line, and no quoting. */
public final class PlainSettings {
  private static final String SEPARATOR = " = ";

  private PlainSettings() {}

  public static String render(Map<String, String> settings) {
    return new TreeMap<>(settings)
        .entrySet().stream()
            .map(one -> one.getKey() + SEPARATOR + one.getValue() + "\n")
            .collect(Collectors.joining());
  }

  /** Reads a file in the format of {@link #render} into a mutable map. */
  public static Map<String, String> read(Path file) {
    var settings = new TreeMap<String, String>();
    for (String line :
        FileWork.get("The configuration can't be read", () -> Files.readAllLines(file))) {
      int separator = line.indexOf(SEPARATOR);
      if (separator > 0) {
        settings.put(line.substring(0, separator), line.substring(separator + SEPARATOR.length()));
      }
    }
    return settings;
  }

  /** Returns a problem for each parameter that doesn't fit on one such line. */
  public static List<Problem> check(Map<String, String> parameters) {
    var problems = new ArrayList<Problem>();
    new TreeMap<>(parameters)
        .forEach((name, value) -> {
          if (!name.matches("[\\w.-]+")) {
            problems.add(
                new Problem(
                    "spec.parameters", name, "a name of letters, digits, dashes and underscores"));
          } else if (value.contains("\r") && !value.contains("\n")) {
            problems.add(new Problem("spec.parameters." + name, value, "text on one line"));
          }
        });
    return problems;
  }
}
