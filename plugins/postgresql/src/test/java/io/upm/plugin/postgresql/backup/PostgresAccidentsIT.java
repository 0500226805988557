package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.archive.WalArchiver;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.AccidentQuery;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists drops across a failover, with a write-once bucket, and restores to just before them. */
@Tag("side-by-side")
class PostgresAccidentsIT {
  private ObjectStoreFixture bench;

  @BeforeEach
  void startObjectStore(@TempDir Path directory) {
    bench = new ObjectStoreFixture(PostgresUnit.IMAGES.all().getLast(), directory);
  }

  @AfterEach
  void removeServers() {
    bench.close();
  }

  @Test
  void accidentsOutliveTheirPrimaryAndCanBeUndone() throws SQLException {
    PostgresUnit primary = bench.unitWithFastCatalog();
    bench.startProxy(primary).makeWriteOnce();
    bench
        .archiving(primary)
        .start()
        .sql(
            "CREATE DATABASE shop",
            "CREATE TABLE t (n int)",
            "TRUNCATE t",
            "CREATE TABLE a ()",
            "CREATE TABLE b ()");
    Map<String, String> full = bench.backUp(primary, "full");
    PostgresUnit standby =
        PostgresPointInTimeIT.replica(bench.archiving(bench.unitWithFastCatalog()), primary);
    try (PostgresSession shop = primary.session("shop")) {
      shop.run("CREATE TABLE public.items AS SELECT 7");
    }
    primary.sql(
        "DROP DATABASE shop WITH (FORCE)",
        "CREATE TABLE upm_recovery_1 ()",
        "DROP TABLE upm_recovery_1");
    assertListed(primary, "shop/");
    archive(primary);
    primary.sql("DROP TABLE a");
    Awaitility.await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() -> standby.value("SELECT to_regclass('a')").isEmpty());
    standby.stop();
    // The standby never gets this drop, although it is archived.
    primary.sql("DROP TABLE b");
    archive(primary);
    primary.kill();

    standby.start().sql("SELECT pg_promote()", "INSERT INTO t VALUES (1)", "DROP TABLE t");
    List<Accident> accidents = assertListed(standby, "postgres/t", "postgres/a", "shop/");
    archive(standby);
    assertThat(list(standby)).isEqualTo(new AccidentList(accidents, List.of()));

    PostgresUnit copy = bench.unitWithFastCatalog();
    bench.restore(copy, full, accidents.getFirst().target());
    String rows = ObjectStoreFixture.rows(copy.start());
    DataSafety.verify(
        "the restore has the row that was committed just before the drop",
        () -> assertThat(rows).isEqualTo("1"));
    bench.restore(copy, full, accidents.getLast().target());
    try (PostgresSession shop = copy.start().session("shop")) {
      assertThat(shop.value("TABLE public.items")).isEqualTo("7");
    }
  }

  @Test
  void logsWithoutARecordGetANoteUntilTheirBackupIsDiscarded() throws IOException {
    PostgresUnit unit = bench.archiving(bench.unitWithFastCatalog()).start();
    Map<String, String> first = bench.backUp(unit, "full");
    ObjectStoreFixture.awaitArchived(unit);
    // This file is released while the agent can't archive it, and so is never scanned.
    bench.mount(unit, "secretKey", "revoked");
    unit.sql("CREATE TABLE t ()", "TRUNCATE t");
    Path status = unit.layout().data().resolve("pg_wal/archive_status");
    String file = ObjectStoreFixture.switchWal(unit);

    Awaitility.await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() ->
            unit.probe().facts().getOrDefault(WalArchiver.FACT, "").contains("can't be archived"));
    Files.move(status.resolve(file + ".ready"), status.resolve(file + ".done"));
    bench.mount(unit, "secretKey", S3Server.KEYS.getOrDefault("secretKey", ""));
    bench.backUp(unit, "full");
    unit.sql("DROP TABLE t");
    archive(unit);

    assertThat(list(unit).notes()).singleElement().asString().contains("may be missing");
    bench.on("discard-backup", unit, first);
    assertListed(unit, "postgres/t");
  }

  private static void archive(PostgresUnit unit) {
    ObjectStoreFixture.switchWal(unit);
    ObjectStoreFixture.awaitArchived(unit);
  }

  private List<Accident> assertListed(PostgresUnit unit, String... names) {
    AccidentList list = list(unit);
    assertThat(list.notes()).isEmpty();
    assertThat(list.accidents())
        .extracting(one -> one.database() + "/" + one.table().name())
        .containsExactly(names);
    return list.accidents();
  }

  private AccidentList list(PostgresUnit unit) {
    var parameters =
        new AccidentQuery(
            ObjectStoreFixture.DESTINATION,
            bench.endpoint(unit),
            null,
            null,
            "AES256",
            null,
            null,
            null,
            null);
    return RecoveryCodec.decodeAccidents(
        unit.run(RecoveryActions.LIST_ACCIDENTS, parameters, bench.context(unit)).values());
  }
}
