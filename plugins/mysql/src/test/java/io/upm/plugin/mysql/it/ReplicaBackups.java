package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.RestoreDatabase;
import io.upm.plugin.mysql.backup.pitr.BinlogBackup;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.FolderStore;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tests backups of a source, and of a replica that was cloned from it. */
final class ReplicaBackups {
  private static final String EVENT =
      "SELECT CONCAT(status, ' ', definer) FROM information_schema.events"
          + " WHERE event_schema = 'shop' AND event_name = 'odd ` name'";

  private static final String IDLE =
      "SELECT status FROM information_schema.events WHERE event_name = 'idle'";

  /** The units of a set share one port, so the source is reachable here on the replica's port. */
  private static final String SOURCE = "127.0.0.2";

  private final MysqlUnit source;
  private final MysqlUnit replica;

  /** Each container sees only its own store. */
  private final FolderStore ofReplica;

  /** Backs up the source. What the source writes between that and the clone is in no backup. */
  ReplicaBackups(MysqlUnit source, MysqlUnit replica) {
    this.source = source;
    this.replica = replica;
    this.ofReplica = new FolderStore(replica.box());
    var store = new FolderStore(source.box());
    String full = backUp(source, store, null);
    String prefix = full.substring("s3://backups/".length());
    ofReplica.publish(prefix, store.manifest(prefix).orElseThrow());
    source.run("CREATE TABLE shop.copied (n INT PRIMARY KEY)");
  }

  /** The cloned transactions are neither in the replica's binary logs nor in a backup. */
  void nameWhatTheReplicaCantArchive() {
    assertThatThrownBy(() ->
            new BinlogBackup(InstantSource.system())
                .run(
                    new BackupParameters("s3://backups/", null, null, "none", null),
                    new MysqlUnitContext(replica).withStore(ofReplica)))
        .hasMessageStartingWith(
            "this unit's binary logs lack %s:".formatted(source.value("SELECT @@server_uuid")))
        .hasMessageContaining("which is not archived");
  }

  /** A replica has every event disabled (manual, 19.5.1.16). */
  void bringBackEventsThatRun() {
    source.run("CREATE USER owner@'%'");
    source.run(
        "CREATE DEFINER = owner@'%' EVENT shop.`odd `` name` ON SCHEDULE EVERY 1 DAY"
            + " STARTS '2999-01-01 00:00:00' DO DELETE FROM shop.t");
    source.run("CREATE EVENT shop.idle ON SCHEDULE EVERY 1 DAY DISABLE DO DO 1");
    DataSafety.verify(
        "the replica has the events of its source, disabled",
        () ->
            await()
                .untilAsserted(() -> {
                  assertThat(replica.rows(EVENT).toString()).contains("SIDE_DISABLED owner@%");
                  assertThat(replica.rows(IDLE).toString()).contains("SIDE_DISABLED");
                }));
    String all;
    String shop;
    try (var way = new FaultyLink(source.box().port(), SOURCE, replica.box().port())) {
      all = backUp(replica, ofReplica, null);
      shop = backUp(replica, ofReplica, "shop");
    }
    replica.stop();
    var context = new MysqlUnitContext(replica).withStore(ofReplica);
    new MysqlRestore(InstantSource.system())
        .run(new MysqlRestore.Parameters(all, null, null, "true", null), context);
    replica.start();
    assertThat(replica.value(EVENT)).isEqualTo("ENABLED owner@%");
    assertThat(replica.value(IDLE)).as("as its user wants").isEqualTo("DISABLED");
    replica.run("SET GLOBAL super_read_only = OFF");
    replica.run("SET GLOBAL read_only = OFF");
    replica.run("DROP DATABASE shop");
    new RestoreDatabase().run(new RestoreDatabase.Parameters(shop, null, null, null), context);
    assertThat(replica.value(EVENT)).isEqualTo("ENABLED owner@%");
    assertThat(replica.value(IDLE)).as("as its user wants").isEqualTo("DISABLED");
  }

  static String backUp(MysqlUnit unit, FolderStore store, @Nullable String database) {
    return new LogicalBackup(InstantSource.system())
        .run(
            new LogicalBackup.Parameters(
                "s3://backups/", null, null, "none", null, null, database, null),
            new MysqlUnitContext(unit) {
              @Override
              public Instance instance() {
                Instance own = super.instance();
                return new Instance(
                    own.identity(),
                    own.version(),
                    own.mode(),
                    own.limits(),
                    own.layout(),
                    own.settings(),
                    own.ports(),
                    List.of(new Peer("db-0", 0, SOURCE)));
              }
            }.withStore(store))
        .values()
        .get("backup");
  }
}
