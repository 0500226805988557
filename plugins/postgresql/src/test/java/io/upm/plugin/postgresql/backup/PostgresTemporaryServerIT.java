package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.it.PostgresLoop;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.instance.Peer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports a table from a server that was restored as the runtime does it. */
@Tag("side-by-side")
class PostgresTemporaryServerIT {
  @Test
  void runsNoWorkerArchivesNothingAndIgnoresPreparedTransactions(@TempDir Path directory) {
    try (var bench = new ObjectStoreFixture(PostgresUnit.IMAGES.all().getLast(), directory)) {
      // Like pg_cron, pg_prewarm registers a background worker.
      var parameters =
          Map.of(
              "shared_preload_libraries",
              "pg_prewarm",
              "max_worker_processes",
              "9",
              "max_prepared_transactions",
              "2");
      PostgresUnit primary = bench.archiving(bench.unit());
      primary.parameters().putAll(parameters);
      primary
          .start()
          .sql(
              "CREATE TABLE t AS SELECT generate_series(1, 3) AS n",
              "BEGIN",
              "DROP TABLE t",
              "PREPARE TRANSACTION 'accident'");
      Map<String, String> backup = bench.backUp(primary, "full");
      ObjectStoreFixture.awaitArchived(primary);

      PostgresUnit temporary = bench.archiving(bench.unit(PostgresEngine.ASYNC, 0));
      var settings = new HashMap<>(temporary.instance().settings());
      settings.putAll(PostgresRecoveryCalls.TEMPORARY);
      temporary
          .become(
              temporary.instance().version(),
              settings,
              List.of(new Peer("pg-0", 0, temporary.box().address())))
          .parameters()
          .putAll(parameters);
      bench.restore(temporary, backup, "latest");
      new PostgresLoop(List.of(temporary.start())).settle();

      String launchers =
          "SELECT count(*) FROM pg_stat_activity WHERE backend_type IN ('logical replication launcher', 'archiver')";
      assertThat(primary.value(launchers)).isEqualTo("2");
      assertThat(temporary.value(launchers)).isEqualTo("0");
      assertThat(temporary.value("SHOW max_worker_processes")).isEqualTo("0");
      assertThat(
              Long.parseLong(
                  temporary.value(
                      "SELECT current_setting('max_locks_per_transaction')::int * current_setting('max_connections')::int")))
          .as("locks for a dump of many tables")
          .isGreaterThan(40_000);
      assertThat(temporary.box().log()).contains("too many background workers");

      primary.sql("COMMIT PREPARED 'accident'");
      new PostgresRecoveryCalls(bench, primary, "postgres", "t")
          .exportFrom(temporary)
          .loadAndDiscard();
      assertThat(ObjectStoreFixture.rows(primary)).isEqualTo("1,2,3");
    }
  }
}
