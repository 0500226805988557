package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.host.capability.PluginCapabilities;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.MysqlPlugin;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.PhysicalBackup;
import io.upm.plugin.mysql.backup.pitr.BinlogBackup;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.RecoveryActions;
import io.upm.testkit.IdleAgent;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries the temporary server of a recovery, and moves it forward. */
@Tag("side-by-side")
class MysqlInspectionIT {
  private static final String ROWS = "SELECT GROUP_CONCAT(n ORDER BY n) FROM shop.t";

  private S3Server store;
  private MysqlUnit source;
  private MysqlUnit temporary;
  private String backup;

  @Test
  void movesForwardWithoutTheBackupAndExportsNoChangeOfItsUser(@TempDir Path directory)
      throws IOException {
    var plan =
        MysqlUnit.Plan.of(new LocalImages("mysql").all().getLast(), MysqlEngine.STANDALONE, 0);
    var settings =
        Map.of(RecoveryActions.TEMPORARY_SERVER, "true", RecoveryActions.INSPECTED_SERVER, "true");
    try (var bucket = new S3Server(directory);
        MysqlUnit running = MysqlUnit.running(plan);
        MysqlUnit empty = MysqlUnit.make(plan.withAccounts(settings, plan.passwords()))) {
      store = bucket;
      source = running;
      temporary = empty;
      inspect();
    }
  }

  private void inspect() throws IOException {
    source.run("CREATE DATABASE shop");
    source.run("CREATE TABLE shop.t (n INT PRIMARY KEY)");
    source.run("CREATE USER clerk IDENTIFIED BY 'old'");
    backup =
        new PhysicalBackup(Clock.systemUTC())
            .run(destination(), context(source))
            .values()
            .getOrDefault("backup", "");
    String first = insert(1);
    archive();
    String second = insert(2);
    insert(3);
    archive();
    temporary.configure();
    new MysqlRestore(Clock.systemUTC()).run(parameters(first), context(temporary));
    temporary.start();
    assertThat(temporary.value(ROWS)).isEqualTo("1");
    assertThatThrownBy(() -> temporary.session("clerk", "old")).hasMessageContaining("locked");
    deleteFilesOfBackup("(?!manifest.json).*");

    temporary.run("INSERT INTO shop.t VALUES (2), (99)");
    assertThat(replay(second)).isEmpty();
    assertThat(temporary.value(ROWS)).isEqualTo("1,2");

    assertThat(replay(first).orElseThrow()).contains("is earlier than " + second);
    assertThat(replay(Instant.now().toString()).orElseThrow()).contains("until");
    temporary.kill();
    temporary.start();
    assertThat(temporary.value(ROWS)).isEqualTo("1,2");

    source.run("ALTER USER clerk ACCOUNT UNLOCK");
    String executed = source.value("SELECT @@gtid_executed");
    source.run("DROP TABLE shop.t");
    String beforeDrop =
        "before:" + source.value("SELECT GTID_SUBTRACT(@@gtid_executed, '%s')".formatted(executed));
    archive();
    assertThat(replay(beforeDrop)).isEmpty();
    assertThat(temporary.value(ROWS)).isEqualTo("1,2,3");
    assertThatThrownBy(() -> temporary.session("clerk", "old")).hasMessageContaining("locked");

    temporary.run("DELETE FROM shop.t");
    deleteFilesOfBackup(".*");
    temporary.passwords().put("root", "rotated secret");
    assertThat(replay(beforeDrop)).isEmpty();
    MysqlRecoveryCalls.export(temporary, store, "shop", "t").recover(source);
    assertThat(source.value(ROWS)).isEqualTo("1,2,3");
  }

  /** Returns a time after the commit. */
  private String insert(int row) {
    source.run("INSERT INTO shop.t VALUES (%d)".formatted(row));
    return Instant.now().toString();
  }

  private void archive() {
    new BinlogBackup(Clock.systemUTC()).run(destination(), context(source));
  }

  private void deleteFilesOfBackup(String names) throws IOException {
    try (Stream<Path> all = Files.list(store.file(backup, ""))) {
      List<Path> files = all.filter(file -> file.getFileName().toString().matches(names)).toList();
      assertThat(files).isNotEmpty();
      for (Path file : files) {
        Files.delete(file);
      }
    }
  }

  /** Returns the refusal. */
  private Optional<String> replay(String until) {
    temporary.stop();
    @SuppressWarnings("unchecked")
    var action =
        (AgentAction<MysqlRestore.Parameters>)
            new PluginCapabilities(new MysqlPlugin(), new IdleAgent(context(temporary).accounts()))
                .actions().stream()
                    .filter(one -> one.descriptor().name().equals(RecoveryActions.REPLAY))
                    .findFirst()
                    .orElseThrow();
    Map<String, String> result = action.run(parameters(until), context(temporary)).values();
    temporary.start();
    return RecoveryCodec.decodeRefusal(result);
  }

  private MysqlRestore.Parameters parameters(String until) {
    return new MysqlRestore.Parameters(
        backup, store.endpoint(temporary.box()), null, "true", until);
  }

  private BackupParameters destination() {
    return new BackupParameters("s3://backups/", store.endpoint(source.box()), null, "none", null);
  }

  private static ActionContext context(MysqlUnit unit) {
    return new BackupContext(unit, BackupContext.KEY);
  }
}
