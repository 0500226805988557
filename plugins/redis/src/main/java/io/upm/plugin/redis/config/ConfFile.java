package io.upm.plugin.redis.config;

import io.upm.plugin.redis.RedisDataLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings in a {@code redis.conf} that UPM rendered.
 *
 * @param settings the values by name, in the form that Redis reports them
 */
public record ConfFile(SortedMap<String, String> settings) {
  public ConfFile {
    settings = Collections.unmodifiableSortedMap(settings);
  }

  /** Reads the file from a configuration directory. */
  public static ConfFile readFrom(Path configuration) {
    try {
      return parse(Files.readString(configuration.resolve(RedisDataLayout.FILE)));
    } catch (IOException e) {
      throw new UncheckedIOException("configuration file of " + configuration, e);
    }
  }

  static ConfFile parse(String text) {
    var settings = new TreeMap<String, String>();
    text.lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .forEach(line -> {
          List<String> words = ConfWord.split(line);
          settings.put(words.getFirst(), String.join(" ", words.subList(1, words.size())));
        });
    return new ConfFile(settings);
  }

  public Optional<String> find(String name) {
    return Optional.ofNullable(settings.get(name));
  }
}
