package io.upm.plugin.kit;

import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Stores string maps in files that only their owner can read. */
public final class PropertyFiles {
  private PropertyFiles() {}

  public static Map<String, String> read(Path file) {
    var properties = new Properties();
    FileWork.run(
        file + " can't be read", () -> properties.load(new StringReader(Files.readString(file))));
    return properties.stringPropertyNames().stream()
        .collect(Collectors.toMap(name -> name, properties::getProperty));
  }

  public static void write(Path file, Map<String, String> values) {
    var properties = new Properties();
    values.forEach(properties::setProperty);
    FileWork.run(
        file + " can't be written",
        () -> {
          var text = new StringWriter();
          properties.store(text, null);
          OwnerOnly.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
          Directories.flush(file.resolveSibling(""));
        });
  }
}
