package io.upm.plugin.postgresql.config;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.client.Quoted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Files like {@code postgresql.conf}, as UPM writes them. */
public final class SettingsFile {
  /** The server keeps settings with a dot for whoever knows them, and does nothing with them. */
  private static final String OWN = "upm.";

  private static final Pattern LINE = Pattern.compile("([\\w.]+) = '(.*)'");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)|'(')");

  private SettingsFile() {}

  /** The lines, in the map's order. */
  public static String text(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(one ->
            (PostgresParameters.isOfUpm(one.getKey()) ? OWN : "")
                + one.getKey()
                + " = "
                + Quoted.setting(one.getValue())
                + "\n")
        .collect(Collectors.joining());
  }

  /** Replaces a file as a whole. A running server reads it when it is told to reload. */
  public static void write(Path file, Map<String, String> settings) {
    FileWork.run(
        file.getFileName() + " can't be written",
        () -> {
          Files.createDirectories(file.resolveSibling(""));
          Directories.write(file, text(new TreeMap<>(settings)));
        });
  }

  /** The settings of a file, without those that it includes; none if it isn't there. */
  public static Map<String, String> read(Path file) {
    return parse(
        Files.exists(file)
            ? FileWork.get(file.getFileName() + " can't be read", () -> Files.readString(file))
            : "");
  }

  static Map<String, String> parse(String text) {
    var settings = new TreeMap<String, String>();
    text.lines()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .forEach(line ->
            settings.put(
                line.group(1).startsWith(OWN)
                    ? line.group(1).substring(OWN.length())
                    : line.group(1),
                ESCAPE
                    .matcher(line.group(2))
                    .replaceAll(found -> found.group().equals("\\n") ? "\n" : "$1$2")));
    return settings;
  }
}
