package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.config.OptionValue;
import io.upm.plugin.mysql.live.OptionFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds out whether a stopped server may have acknowledged commits before they were on disk. After
 * a crash, InnoDB and the binary log of such a server may disagree, so its log isn't truncated
 * ({@link BinlogTruncation}) and its data isn't trusted ({@link CrashMarker}). {@code SET GLOBAL}
 * leaves no trace in any file, so the probe records it in a marker file.
 */
final class RelaxedDurability {
  /** Each commit is flushed only while both are 1. */
  static final List<String> SETTINGS = List.of("innodb_flush_log_at_trx_commit", "sync_binlog");

  /** The file, in the data directory, that {@code SET PERSIST} writes. */
  static final String PERSISTED = "mysqld-auto.cnf";

  private static final String MARKER = "late-writes";

  private RelaxedDurability() {}

  /** Records that the running server has such a setting. */
  static void record(MysqlDataLayout layout) throws IOException {
    if (!wasObserved(layout)) {
      Directories.write(marker(layout), "");
    }
  }

  static boolean wasObserved(MysqlDataLayout layout) {
    return Files.exists(marker(layout));
  }

  /** Whether the option file or {@code SET PERSIST}, which overrides it, has such a setting. */
  static boolean isConfigured(MysqlDataLayout layout) throws IOException {
    Path file = layout.server().resolve(PERSISTED);
    String persisted =
        Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    return SETTINGS.stream()
        .flatMap(name -> persistedValue(persisted, name).or(() -> option(layout, name)).stream())
        .anyMatch(value -> !value.equals("1"));
  }

  private static Optional<String> persistedValue(String json, String name) {
    return Pattern.compile("\"" + name + "\"\\s*:\\s*\\{.*?\"Value\"\\s*:\\s*\"([^\"]*)\"")
        .matcher(json)
        .results()
        .map(match -> match.group(1))
        .findFirst();
  }

  private static Optional<String> option(MysqlDataLayout layout, String name) {
    return Files.exists(layout.options())
        ? OptionFile.in(layout.options().resolveSibling("")).find(name).map(OptionValue::read)
        : Optional.empty();
  }

  static void clear(MysqlDataLayout layout) throws IOException {
    Files.deleteIfExists(marker(layout));
  }

  private static Path marker(MysqlDataLayout layout) {
    return layout.server().resolveSibling(MARKER);
  }
}
