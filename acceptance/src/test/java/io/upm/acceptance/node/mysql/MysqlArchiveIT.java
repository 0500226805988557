package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.ArchiveScenario;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.MysqlLedger;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("side-by-side")
@Tag("mysql")
class MysqlArchiveIT extends ArchiveScenario {
  MysqlArchiveIT() {
    super("mysql");
  }

  @Override
  protected Ledger ledger(String host, String user, String password) {
    return new MysqlLedger(DatabaseClient.at(host).as(user, password));
  }

  @Override
  protected HostStore declareStore(String host, Path directory) throws IOException {
    HostStore store = HostStore.startPackaged(host, directory);
    store.declareIn(cluster);
    return store;
  }

  @Override
  protected String backupSpec() {
    return "{store: s3}";
  }

  @Test
  @Order(2)
  void logsAreArchivedWithoutKubernetesObjects() {
    awaitStatus("to now");
    assertThat(upm("backups", "-o", "yaml").expect(0).out())
        .contains("physical-backup", "binlog-archive");
    assertThat(cluster.list("BackupSchedule")).hasSize(1);
    assertThat(cluster.list("Backup"))
        .allMatch(backup -> "full-backup".equals(Cluster.at(backup, "spec", "action")));
  }
}
