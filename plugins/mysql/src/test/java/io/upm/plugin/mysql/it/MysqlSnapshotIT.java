package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.volume.SnapshotCopy;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.pitr.BinlogBackup;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests volume snapshots of real servers, alone and as the start of a point-in-time recovery. */
class MysqlSnapshotIT {
  private static final String GTIDS = "SELECT REPLACE(@@GLOBAL.gtid_executed, '\\n', '')";
  private static final String ROWS =
      "SELECT COALESCE(GROUP_CONCAT(id ORDER BY id), '') FROM shop.orders";
  private static final String NOW = "SELECT DATE_FORMAT(UTC_TIMESTAMP(6), '%Y-%m-%dT%H:%i:%s.%fZ')";

  static List<String> images() {
    return new LocalImages("mysql").all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void snapshotUnderWritesHasEveryAcknowledgedRow(String image, @TempDir Path snapshot)
      throws Exception {
    try (MysqlUnit source = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0));
        MysqlUnit target = SnapshotVolumes.emptyUnit(image, Map.of())) {
      createOrders(source);
      assertRefusals(source);
      source.run("SET PERSIST max_connections = 77");
      source.run("CREATE TABLE shop.cache (n INT) ENGINE = MEMORY");
      GtidSet before = GtidSet.parse(source.value(GTIDS));
      String uuid = source.value("SELECT @@server_uuid");
      MysqlWriter writer = MysqlWriter.to(List.of(source), 1);
      try (writer) {
        await().until(() -> writer.count() > 20);
        assertThat(SnapshotVolumes.prepare(source))
            .containsKeys(CatalogKeys.COMPLETE_UNTIL, "gtidExecuted", "emptyMemoryTables");
        int prepared = writer.count();
        await().until(() -> writer.count() > prepared + 20);
        source.kill();
      }
      SnapshotVolumes.copy(source.data(), snapshot);

      SnapshotVolumes.provision(snapshot, target);
      assertThatThrownBy(() -> SnapshotVolumes.restore(target, null, null))
          .hasMessageContaining("MEMORY table");
      assertThatThrownBy(() -> SnapshotVolumes.restore(target, "memory-rows", "DO 1"))
          .hasMessageContaining("only for clones");
      ActionResult result = SnapshotVolumes.restore(target, "memory-rows", null);
      assertThat(SnapshotVolumes.copyOf(target)).doesNotExist();
      target.start();

      List<Integer> rows =
          target.rows("SELECT id FROM shop.orders").stream()
              .map(row -> Integer.valueOf(row.get("id")))
              .toList();
      DataSafety.verify(
          "the snapshot has every acknowledged row",
          () -> assertThat(rows).containsAll(writer.acknowledged()));
      // The server logs a transaction of its own when it first opens the MEMORY table.
      GtidSet executed = GtidSet.parse(target.value("SELECT @@gtid_purged"));
      assertThat(executed.count()).isEqualTo(before.count() + rows.size());
      assertThat(executed.withoutOrigin(uuid).isEmpty()).isTrue();
      assertThat(result.values()).containsEntry("gtidExecuted", executed.toString());
      assertThat(target.value("SELECT @@server_uuid")).isNotEqualTo(uuid);
      assertThat(target.data().resolve("data/server_id"))
          .content()
          .isNotEqualTo(Files.readString(snapshot.resolve("data/server_id")));
      assertThat(target.value("SELECT @@max_connections")).isNotEqualTo("77");
      assertThat(SnapshotVolumes.prepare(target)).containsKey("gtidExecuted");

      SnapshotCopy.recordPosition(source.instance(), Map.of("gtidExecuted", uuid + ":1-999999"));
      target.kill();
      SnapshotVolumes.provision(source.data(), target);
      assertThatThrownBy(() -> SnapshotVolumes.restore(target, null, null))
          .hasMessageContaining("The snapshot is incomplete");
      assertThat(target.lifecycle().isInitialized(target.instance())).isFalse();
    }
  }

  private static void assertRefusals(MysqlUnit source) {
    for (String variable : List.of("sync_binlog", "innodb_flush_log_at_trx_commit")) {
      source.run("SET GLOBAL %s = 0".formatted(variable));
      assertThatThrownBy(() -> SnapshotVolumes.prepare(source))
          .hasMessageContaining(variable + " is 0");
      source.run("SET GLOBAL %s = 1".formatted(variable));
    }
    source.run("SET GLOBAL innodb_doublewrite = DETECT_ONLY");
    assertThatThrownBy(() -> SnapshotVolumes.prepare(source))
        .hasMessageContaining("innodb_doublewrite is DETECT_ONLY");
    source.run("SET GLOBAL innodb_doublewrite = ON");
    source.run("ALTER INSTANCE DISABLE INNODB REDO_LOG");
    assertThatThrownBy(() -> SnapshotVolumes.prepare(source))
        .hasMessageContaining("the redo log is disabled");
    source.run("ALTER INSTANCE ENABLE INNODB REDO_LOG");
    source.run("CREATE TABLE shop.old (n INT) ENGINE = MyISAM");
    assertThatThrownBy(() -> SnapshotVolumes.prepare(source))
        .hasMessageContaining("shop.old (MyISAM)");
    source.run("DROP TABLE shop.old");
    source.run("CREATE TABLESPACE inside ADD DATAFILE 'inside.ibd'");
    source.run("CREATE UNDO TABLESPACE undo_inside ADD DATAFILE 'inside.ibu'");
  }

  @ParameterizedTest
  @MethodSource("images")
  void snapshotOfReplicaNeverReplicates(String image, @TempDir Path snapshot) throws Exception {
    try (MysqlUnit source = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.SEMI_SYNC, 0));
        MysqlUnit replica = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.SEMI_SYNC, 1));
        MysqlUnit target = SnapshotVolumes.emptyUnit(image, Map.of())) {
      assertThatThrownBy(() -> SnapshotVolumes.prepare(replica))
          .hasMessageContaining("would be empty");
      new MysqlLoop(MysqlLoop.spec(MysqlEngine.SEMI_SYNC, List.of(source, replica)), "repl secret")
          .settle();
      createOrders(source);
      source.run("CREATE EVENT shop.yearly ON SCHEDULE EVERY 1 YEAR STARTS '2037-01-01' DO DO 1");
      source.run("CREATE TABLE shop.large (id INT PRIMARY KEY, content LONGTEXT)");
      source.run("INSERT INTO shop.large VALUES (1, REPEAT('x', 17 << 20))");
      insert(source, 1);
      await().until(() -> replica.value(GTIDS).equals(source.value(GTIDS)));
      Map<String, String> position;
      try (MysqlWriter writer = MysqlWriter.to(List.of(source), 2)) {
        await().until(() -> writer.count() > 20);
        int logs = replica.rows("SHOW BINARY LOGS").size();
        position = SnapshotVolumes.prepare(replica);
        assertThat(replica.rows("SHOW BINARY LOGS")).as("a large log is rotated").hasSize(logs + 1);
        SnapshotVolumes.snapshot(replica, snapshot);
      }
      replica.run("STOP REPLICA");
      assertThat(Instant.parse(SnapshotVolumes.prepare(replica).get(CatalogKeys.COMPLETE_UNTIL)))
          .isBetween(Instant.now().minusSeconds(120), Instant.now());

      SnapshotVolumes.provision(snapshot, target);
      SnapshotVolumes.restore(target, null, null);
      target.start();

      GtidSet executed = GtidSet.parse(target.value(GTIDS));
      assertThat(executed.contains(GtidSet.parse(position.get("gtidExecuted")))).isTrue();
      assertThat(GtidSet.parse(source.value(GTIDS)).contains(executed)).isTrue();
      assertThat(target.rows("SHOW REPLICA STATUS")).isEmpty();
      assertThat(target.rows("SELECT 1 FROM mysql.slave_master_info WHERE user_password <> ''"))
          .isEmpty();
      assertThat(target.value("SELECT status FROM information_schema.events")).isEqualTo("ENABLED");
      insert(target, 0);
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void snapshotOfGroupMemberLeavesItsGroup(String image, @TempDir Path snapshot) throws Exception {
    String gtids;
    try (MysqlUnit primary =
            MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.GROUP_REPLICATION, 0));
        MysqlUnit secondary =
            MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.GROUP_REPLICATION, 1))) {
      new GroupLoop(List.of(primary, secondary), "repl secret").settle();
      createOrders(primary);
      insert(primary, 1);
      gtids = primary.value(GTIDS);
      await().until(() -> secondary.value(GTIDS).equals(gtids));
      SnapshotVolumes.prepare(secondary);
      SnapshotVolumes.snapshot(secondary, snapshot);
    }
    try (MysqlUnit clone = SnapshotVolumes.emptyClone(image)) {
      SnapshotVolumes.provision(snapshot, clone);
      SnapshotVolumes.restore(clone, null, null);
      clone.start();

      assertThat(clone.value(GTIDS)).isEqualTo(gtids);
      assertThat(
              clone.rows(
                  "SELECT channel_name FROM mysql.slave_master_info UNION SELECT channel_name FROM mysql.slave_relay_log_info"))
          .isEmpty();
      insert(clone, 2);
      assertThat(clone.value(ROWS)).isEqualTo("1,2");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void recoveryStartsFromSnapshotOnlyIfItIsOnTheWay(String image, @TempDir Path snapshot)
      throws Exception {
    try (MysqlUnit source =
        MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0))) {
      var store = new FolderStore(source.box());
      ActionContext ofSource = new MysqlUnitContext(source).withStore(store);
      createOrders(source);
      String backup =
          new LogicalBackup(InstantSource.system())
              .run(
                  new LogicalBackup.Parameters(
                      "s3://backups/", null, null, "none", null, null, null, null),
                  ofSource)
              .values()
              .get("backup");
      // The manifest's time is rounded up to a second.
      Instant ended = Instant.now().plusSeconds(1);
      await().until(() -> Instant.now().isAfter(ended));
      insert(source, 1);
      String beforeSnapshot = source.value(NOW);
      insert(source, 2);
      SnapshotVolumes.prepare(source);
      SnapshotVolumes.snapshot(source, snapshot);
      insert(source, 3);
      String afterSnapshot = source.value(NOW);
      String gtids = source.value(GTIDS);
      insert(source, 4);
      new BinlogBackup(InstantSource.system())
          .run(new BackupParameters("s3://backups/", null, null, "none", null), ofSource);
      source.kill();

      // The store runs its programs in one container, so the source's unit is restored.
      assertThat(recover(source, snapshot, backup, afterSnapshot, store))
          .anyMatch(line -> line.contains("started from the snapshot"));
      DataSafety.verify(
          "the restore has exactly the rows up to its target",
          () -> assertThat(source.value(ROWS)).isEqualTo("1,2,3"));
      assertThat(source.value(GTIDS)).isEqualTo(gtids);
      source.kill();

      assertThat(recover(source, snapshot, backup, beforeSnapshot, store))
          .anyMatch(line -> line.contains("the snapshot can't be used"));
      DataSafety.verify(
          "the restore has exactly the rows up to its target",
          () -> assertThat(source.value(ROWS)).isEqualTo("1"));
    }
  }

  /** Returns the action's log. */
  private static List<String> recover(
      MysqlUnit unit, Path snapshot, String backup, String until, FolderStore store)
      throws IOException {
    SnapshotVolumes.provision(snapshot, unit);
    unit.replaceContainer();
    var log = new ArrayList<String>();
    var context =
        new MysqlUnitContext(unit) {
          @Override
          public void log(String line) {
            log.add(line);
          }
        };
    new MysqlRestore(InstantSource.system())
        .run(
            new MysqlRestore.Parameters(backup, null, null, null, until), context.withStore(store));
    assertThat(SnapshotVolumes.copyOf(unit)).doesNotExist();
    unit.start();
    return log;
  }

  private static void createOrders(MysqlUnit unit) {
    unit.run("CREATE DATABASE shop");
    unit.run("CREATE TABLE shop.orders (id INT PRIMARY KEY, note VARCHAR(40))");
  }

  private static void insert(MysqlUnit unit, int id) {
    unit.run("INSERT INTO shop.orders VALUES (%d, 'x')".formatted(id));
  }
}
