package io.upm.acceptance.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the shared scenarios on PostgreSQL, and two that could lock UPM out of the servers. */
@Tag("side-by-side")
@Tag("postgresql")
class PostgresScenariosIT extends SqlScenarios {
  PostgresScenariosIT() {
    super(Replicated.POSTGRESQL);
  }

  @Override
  Connection connect(String host, String database) throws SQLException {
    String url =
        "jdbc:postgresql://%s/%s?loginTimeout=10&socketTimeout=30".formatted(host, database);
    return DriverManager.getConnection(url, "postgres", "change-me-1");
  }

  @Override
  String systemDatabase() {
    return "postgres";
  }

  @Override
  DurabilitySetting durabilitySetting() {
    return new DurabilitySetting(
        "fsync",
        List.of("ALTER SYSTEM SET fsync = off", "SELECT pg_reload_conf()"),
        List.of("ALTER SYSTEM RESET fsync", "SELECT pg_reload_conf()"));
  }

  @Test
  @Order(10)
  void mistypedLibraryIsRefusedAndTheRevertHeals() {
    setParameters(Map.of("session_preload_libraries", "auto-explain"));
    cluster.await("status names the library", () -> status().contains("auto-explain"));
    cluster.await("logins work", () -> hasRow("postgres", "SELECT 1"));
    assertThat(status()).doesNotContain("--accept-data-loss");

    setParameters(Map.of());
    cluster.await("status no longer names it", () -> !status().contains("auto-explain"));
    awaitHealthy(set, 3);
    set.awaitRowsOnAll(3, write(set));
  }

  /** Every script of pg_dumpall has this statement. */
  @Test
  @Order(11)
  void setRecoversFromALostPrimaryAfterTheSuperusersPasswordWasChangedByHand() throws SQLException {
    Set<Long> rows = write(set);
    execute("postgres", List.of("ALTER ROLE postgres PASSWORD 'from-the-dump'"));
    cluster.client.resource(cluster.pod(set.source()).orElseThrow()).withGracePeriod(0).delete();

    // The writer logs in with the Secret's password.
    Set<Long> laterRows = write(set);
    awaitHealthy(set, 3);
    set.awaitRowsOnAll(3, rows);
    set.awaitRowsOnAll(3, laterRows);
  }
}
