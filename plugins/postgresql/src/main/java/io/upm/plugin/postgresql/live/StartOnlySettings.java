package io.upm.plugin.postgresql.live;

import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records which unlisted settings need a restart. Only the running server knows that, because it
 * depends on the extensions that it has loaded.
 */
final class StartOnlySettings {
  private StartOnlySettings() {}

  /** Returns the names that were recorded since the container started. */
  static Set<String> read(Instance instance) {
    return SettingsFile.read(file(instance)).keySet();
  }

  /** Asks the server about these names, and returns all recorded ones. */
  static Set<String> record(Instance instance, PostgresSession session, Collection<String> names)
      throws SQLException {
    var recorded = new TreeMap<>(SettingsFile.read(file(instance)));
    for (String name : names) {
      if (!session
          .rows("SELECT 1 FROM pg_settings WHERE lower(name) = ? AND context = 'postmaster'", name)
          .isEmpty()) {
        recorded.put(name, "postmaster");
        SettingsFile.write(file(instance), recorded);
      }
    }
    return recorded.keySet();
  }

  private static Path file(Instance instance) {
    return instance.layout().run().resolve("start-only-settings");
  }
}
