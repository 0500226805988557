package io.upm.plugin.elasticsearch.config;

import com.google.gson.JsonParseException;
import io.upm.plugin.elasticsearch.client.JsonValue;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.spi.PluginException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes files with one JSON object of texts. Only the engine's user can read them. */
public final class FlatFile {
  private FlatFile() {}

  /** A missing file is empty. */
  public static SortedMap<String, String> read(Path file) {
    try {
      return JsonValue.parse(readText(file)).flatten();
    } catch (JsonParseException e) {
      throw PluginException.retryable("File %s is damaged.".formatted(file), null);
    }
  }

  public static String readText(Path file) {
    return Files.exists(file)
        ? FileWork.get("File %s can't be read".formatted(file), () -> Files.readString(file))
        : "";
  }

  public static void write(Path file, Map<String, ?> values) {
    writeText(file, JsonValue.write(new TreeMap<>(values)));
  }

  /** Leaves a file alone that has the text, because the server reloads changed files. */
  public static synchronized void writeText(Path file, String text) {
    FileWork.run("File %s can't be written".formatted(file), () -> OwnerOnly.update(file, text));
  }
}
