package io.upm.plugin.kafka.config;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;

/** Reads and writes properties files whose names and values need no escaping. */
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

  /** Writes the file atomically and durably. */
  public static void write(Path file, Map<String, String> values) {
    List<String> lines = new TreeMap<>(values).entrySet().stream().map(Object::toString).toList();
    FileWork.run(
        "a volume can't be written to",
        () -> {
          OwnerOnly.write(file, lines);
          Directories.flush(Objects.requireNonNull(file.getParent()));
        });
  }
}
