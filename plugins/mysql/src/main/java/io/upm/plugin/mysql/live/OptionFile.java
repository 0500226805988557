package io.upm.plugin.mysql.live;

import io.upm.plugin.mysql.MysqlDataLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The server's options in an option file that UPM wrote (<a
 * href="https://dev.mysql.com/doc/refman/8.4/en/option-files.html">manual, 6.2.2.2</a>).
 *
 * @param options the values as written, by variable name
 */
public record OptionFile(Map<String, String> options) {
  private static final String SERVER = "[mysqld]";
  private static final String LOOSE = "loose_";

  /** Every line of this option counts, not only the last. */
  private static final String PLUGINS = "plugin_load_add";

  public OptionFile {
    options = Map.copyOf(options);
  }

  /** Reads the option file in a configuration directory. */
  public static OptionFile in(Path configuration) {
    try {
      return parse(Files.readString(configuration.resolve(MysqlDataLayout.OPTIONS)));
    } catch (IOException e) {
      throw new UncheckedIOException("the option file can't be read in " + configuration, e);
    }
  }

  static OptionFile parse(String text) {
    var options = new TreeMap<String, String>();
    boolean server = false;
    for (String raw : text.split("\n", -1)) {
      String line = raw.strip();
      if (line.startsWith("[")) {
        server = line.equals(SERVER);
      } else if (server && !line.isEmpty() && !line.startsWith("#")) {
        int equals = line.indexOf('=');
        String name = name(equals < 0 ? line : line.substring(0, equals).strip());
        String value = equals < 0 ? "" : line.substring(equals + 1).strip();
        options.merge(name, value, (old, next) -> name.equals(PLUGINS) ? old + "," + next : next);
      }
    }
    return new OptionFile(options);
  }

  private static String name(String written) {
    String name = written.replace('-', '_');
    return name.startsWith(LOOSE) ? name.substring(LOOSE.length()) : name;
  }

  public Optional<String> find(String name) {
    return Optional.ofNullable(options.get(name));
  }
}
