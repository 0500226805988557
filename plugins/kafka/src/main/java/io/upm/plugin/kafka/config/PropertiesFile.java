package io.upm.plugin.kafka.config;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;

/** Reads and writes properties files whose names need no escaping. */
public final class PropertiesFile {
  private PropertiesFile() {}

  /** Returns an empty map if the file doesn't exist. */
  public static Map<String, String> read(Path file) {
    var values = new TreeMap<String, String>();
    var properties = new Properties();
    if (!Files.notExists(file)) {
      FileWork.run(
          "a volume can't be read",
          () -> properties.load(new StringReader(Files.readString(file))));
    }
    properties.forEach((name, value) -> values.put(name.toString(), value.toString()));
    return values;
  }

  /** Formats values that may contain any character. Kafka reads its file as ISO 8859-1. */
  public static String text(Map<String, String> values) {
    var text = new StringBuilder();
    new TreeMap<>(values)
        .forEach((name, value) -> {
          text.append(name).append('=');
          value
              .chars()
              .forEach(one -> {
                if (one < ' ' || one > '~' || one == '\\') {
                  text.append("\\u").append(HexFormat.of().toHexDigits((char) one));
                } else {
                  text.append((char) one);
                }
              });
          text.append('\n');
        });
    return text.toString();
  }

  /** Writes the file atomically and durably. */
  public static void write(Path file, Map<String, String> values) {
    List<String> lines = text(values).lines().toList();
    FileWork.run(
        "a volume can't be written to",
        () -> {
          OwnerOnly.write(file, lines);
          Directories.flush(Objects.requireNonNull(file.getParent()));
        });
  }
}
