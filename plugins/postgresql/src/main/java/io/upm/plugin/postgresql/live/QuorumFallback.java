package io.upm.plugin.postgresql.live;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Keeps commits waiting after {@code ALTER SYSTEM RESET ALL}.
 *
 * <p>The topology sets {@code synchronous_standby_names} with {@code ALTER SYSTEM}. Once it has
 * done so, a file of lower precedence names a standby that doesn't exist. After a reset, commits
 * then wait until the topology has set the quorum again. A server whose commits are not meant to
 * wait yet gets no such line.
 */
public final class QuorumFallback {
  /** No standby has this name. */
  public static final String VALUE = "ANY 1 (nobody_after_reset)";

  private static final String NAME = "synchronous_standby_names";

  private QuorumFallback() {}

  /** Returns the entries for the file of the {@link DerivedSettings}. */
  static Map<String, String> settings(Instance instance) throws IOException {
    if (!instance.mode().equals(PostgresEngine.SYNC)) {
      return Map.of();
    }
    PostgresLayout layout = PostgresLayout.of(instance);
    Path auto = layout.data().resolve("postgresql.auto.conf");
    List<String> lines =
        Files.exists(auto) ? Files.readAllLines(auto, StandardCharsets.ISO_8859_1) : List.of();
    boolean commitsWait =
        lines.reversed().stream()
            .filter(line -> line.startsWith(NAME + " = "))
            .findFirst()
            .map(line -> !line.equals(NAME + " = ''"))
            .orElseGet(() -> SettingsFile.read(layout.derivedSettings()).containsKey(NAME));
    return commitsWait ? Map.of(NAME, VALUE) : Map.of();
  }
}
