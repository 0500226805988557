package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import java.sql.SQLException;
import java.time.Duration;

/**
 * A published counter on the source. Transactions are applied in commit order, so a target that has
 * a value of it also has everything that was committed before.
 */
final class ImportMarker {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private ImportMarker() {}

  static void create(SqlSession session, String name) throws SQLException {
    session.run(
        "CREATE SCHEMA %1$s; CREATE TABLE %1$s.marker (id int PRIMARY KEY, counter bigint NOT NULL)"
            .formatted(name));
  }

  /**
   * Returns whether the target gets all that the source has committed by now, within the timeout.
   */
  static boolean awaitCatchUp(SqlSession source, SqlSession target, String name, Duration timeout)
      throws SQLException {
    long deadline = System.nanoTime() + timeout.toNanos();
    long counter =
        Long.parseLong(
            source.value(
                "INSERT INTO %s.marker AS m VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET counter = m.counter + 1 RETURNING counter"
                    .formatted(name)));
    while (!ImportCatalog.isTrue(target, "counter >= %d FROM %s.marker".formatted(counter, name))) {
      if (System.nanoTime() - deadline >= 0) {
        return false;
      }
      target.pause(POLL_INTERVAL);
    }
    return true;
  }
}
