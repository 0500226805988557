package io.upm.plugin.postgresql.config;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.metric.CustomMetrics;
import io.upm.plugin.postgresql.client.Quoted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes files in the format of {@code postgresql.conf}, as UPM writes it. */
public final class SettingsFile {
  /** The server accepts settings with a dot as custom options, and otherwise ignores them. */
  private static final String UPM_PREFIX = "upm.";

  /** Every user can read a custom option with SHOW, so these are written as comments. */
  private static final Set<String> HIDDEN =
      Set.of(PostgresParameters.HOST_RULES, PostgresParameters.INIT_SQL, CustomMetrics.PARAMETER);

  private static final Pattern LINE =
      Pattern.compile("(?:#(?=upm\\.))?([\\w.]+) = '(.*)'", Pattern.DOTALL);
  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)|'(')");

  private SettingsFile() {}

  /** Returns the lines, in the map's order. */
  public static String text(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(entry ->
            (HIDDEN.contains(entry.getKey()) ? "#" : "")
                + (PostgresParameters.isUpmParameter(entry.getKey()) ? UPM_PREFIX : "")
                + entry.getKey()
                + " = "
                + Quoted.setting(entry.getValue())
                + "\n")
        .collect(Collectors.joining());
  }

  /** Replaces a file atomically. A running server reads it at its next reload. */
  public static void write(Path file, Map<String, String> settings) {
    FileWork.run(
        file.getFileName() + " can't be written",
        () -> {
          Files.createDirectories(file.resolveSibling(""));
          Directories.write(file, text(new TreeMap<>(settings)));
        });
  }

  /** Returns the settings of a file, without those of included files. A missing file has none. */
  public static Map<String, String> read(Path file) {
    return parse(
        Files.exists(file)
            ? FileWork.get(file.getFileName() + " can't be read", () -> Files.readString(file))
            : "");
  }

  public static Map<String, String> parse(String text) {
    var settings = new TreeMap<String, String>();
    text.lines()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .forEach(line ->
            settings.put(
                line.group(1).startsWith(UPM_PREFIX)
                    ? line.group(1).substring(UPM_PREFIX.length())
                    : line.group(1),
                ESCAPE
                    .matcher(line.group(2))
                    .replaceAll(found -> found.group().equals("\\n") ? "\n" : "$1$2")));
    return settings;
  }
}
