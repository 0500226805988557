package io.upm.plugin.elasticsearch.config;

import com.google.gson.JsonParseException;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.spi.PluginException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads and writes text files, and files with one JSON object of strings. Only the engine's user
 * can read them.
 */
public final class FlatFile {
  private FlatFile() {}

  /** Returns an empty map if the file doesn't exist. */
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

  /**
   * Writes the file only if its content differs, because the server reloads a file that was
   * modified.
   */
  public static synchronized void writeText(Path file, String text) {
    FileWork.run("File %s can't be written".formatted(file), () -> OwnerOnly.update(file, text));
  }
}
