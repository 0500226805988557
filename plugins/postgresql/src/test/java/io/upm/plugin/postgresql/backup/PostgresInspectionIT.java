package io.upm.plugin.postgresql.backup;

import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.awaitArchived;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.rows;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.switchWal;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.action.RecoveryActions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries the temporary server of a recovery, and moves it forward. */
@Tag("side-by-side")
class PostgresInspectionIT {
  private ObjectStoreFixture bench;
  private PostgresUnit primary;
  private PostgresUnit temporary;
  private Map<String, String> backup;

  @BeforeEach
  void takeBackup(@TempDir Path directory) {
    bench = new ObjectStoreFixture(PostgresUnit.IMAGES.all().getLast(), directory);
    primary = bench.archiving(bench.unit()).start();
    primary.sql("CREATE TABLE t (n int)", "CREATE ROLE clerk LOGIN PASSWORD 'old'");
    backup = bench.backUp(primary, "full");
    temporary = bench.unit();
    temporary.become(
        temporary.instance().version(),
        Map.of(RecoveryActions.TEMPORARY_SERVER, "true", RecoveryActions.INSPECTED_SERVER, "true"),
        temporary.instance().peers());
  }

  @AfterEach
  void stop() {
    bench.close();
  }

  @Test
  void movesForwardWithoutTheBackupAndExportsNoChangeOfItsUser() throws IOException {
    String first = insert(1);
    switchWal(primary);
    insert(2);
    // The replay continues at a restartpoint that is after its last commit.
    primary.sql("CHECKPOINT");
    String second = primary.value("SELECT clock_timestamp()");
    switchWal(primary);
    insert(3);
    archive();
    bench.restore(temporary, backup, first);
    assertThat(rows(temporary.start())).isEqualTo("1");
    assertThat(temporary.value("SELECT rolcanlogin FROM pg_roles WHERE rolname = 'clerk'"))
        .isEqualTo("f");
    deleteDataOfBackup();

    temporary.sql("INSERT INTO t VALUES (99)", "CREATE TABLE mine ()");
    assertThat(replay(second)).isEmpty();
    assertThat(rows(temporary)).isEqualTo("1,2");
    assertThat(temporary.value("SELECT to_regclass('public.mine') IS NULL")).isEqualTo("t");

    assertThat(replay(first).orElseThrow()).contains("is earlier than " + second);
    assertThat(replay(Instant.now().toString()).orElseThrow()).contains("end of the archived WAL");
    temporary.kill();
    assertThat(rows(temporary.start())).isEqualTo("1,2");

    // At this position, the transaction holds the table's lock.
    primary.sql(
        "CREATE TABLE point (lsn pg_lsn)",
        "BEGIN",
        "DROP TABLE t",
        "INSERT INTO point SELECT pg_current_wal_insert_lsn()",
        "COMMIT");
    String beforeDrop = primary.value("TABLE point");
    archive();
    assertThat(replay(beforeDrop)).isEmpty();
    assertThat(rows(temporary)).isEqualTo("1,2,3");

    temporary.sql("DELETE FROM t");
    for (Path file : bench.files(requireNonNull(backup.get("backup")), ".*")) {
      Files.delete(file);
    }
    assertThat(replay(beforeDrop)).isEmpty();
    new PostgresRecoveryCalls(bench, primary, "postgres", "t")
        .exportFrom(temporary)
        .loadAndDiscard();
    assertThat(rows(primary)).isEqualTo("1,2,3");
  }

  @Test
  void continuesAfterAnIdleTimeAnInterruptedReplayAndUpToADropDatabase() throws IOException {
    primary.sql("CREATE DATABASE shop");
    String position = primary.value("SELECT pg_current_wal_insert_lsn()");
    String idle = insert(1);
    // File times are a few milliseconds behind the clock.
    primary.sql("SELECT pg_sleep(0.05)");
    archive();
    bench.restore(temporary, backup, idle);
    assertThat(rows(temporary.start())).isEqualTo("1");
    assertThat(replay(position).orElseThrow()).contains("is earlier than");

    String second = insert(2);
    String afterSecond = primary.value("SELECT pg_current_wal_insert_lsn()");
    String third = insert(3);
    primary.sql("DROP DATABASE shop");
    archive();
    assertThat(replay(second)).isEmpty();
    // The replay has passed that position on its way to the next commit.
    assertThat(replay(afterSecond)).isEmpty();
    assertThat(rows(temporary)).isEqualTo("1,2");

    // That is what a crash during the copy leaves.
    temporary.stop();
    Files.delete(temporary.instance().layout().data().resolve("replay/position"));
    Directories.delete(temporary.layout().data());
    assertThat(replay(third)).isEmpty();
    assertThat(rows(temporary)).isEqualTo("1,2,3");
    assertThat(temporary.value("SELECT datconnlimit FROM pg_database WHERE datname = 'shop'"))
        .isEqualTo("-1");

    assertThatThrownBy(() -> replayOn(primary, third))
        .hasMessageContaining("only in the temporary");
    assertThat(primary.box().isRunning()).isTrue();
  }

  /** Returns a time after the commit. */
  private String insert(int row) {
    primary.sql("INSERT INTO t VALUES (%d)".formatted(row));
    return primary.value("SELECT clock_timestamp()");
  }

  private void archive() {
    switchWal(primary);
    awaitArchived(primary);
  }

  private void deleteDataOfBackup() throws IOException {
    var files = bench.files(requireNonNull(backup.get("backup")), "(?!.*manifest.json).*");
    assertThat(files).isNotEmpty();
    for (Path file : files) {
      Files.delete(file);
    }
  }

  /** Returns the refusal. */
  private Optional<String> replay(String until) {
    Map<String, String> result = replayOn(temporary, until);
    temporary.start();
    return RecoveryCodec.decodeRefusal(result);
  }

  private Map<String, String> replayOn(PostgresUnit unit, String until) {
    var parameters =
        new PostgresRestore.Parameters(
            requireNonNull(backup.get("backup")), bench.endpoint(unit), null, "true", until);
    return unit.run(RecoveryActions.REPLAY, parameters, bench.context(unit)).values();
  }
}
