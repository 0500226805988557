package io.upm.plugin.mysql.engine;

import static io.upm.plugin.mysql.binlog.LogBytes.change;
import static io.upm.plugin.mysql.binlog.LogBytes.log;
import static io.upm.plugin.mysql.binlog.LogBytes.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlInstances;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A source was killed with two unreplicated transactions and one replicated transaction. */
class BinlogTruncationTest {
  private static final String A = "3e11fa47-71ca-11e1-9e33-c80aa9429562";
  private static final String LIFE = A + "/binlog.000007";
  private static final GtidSet KNOWN = GtidSet.parse(A + ":1");
  private static final Instant NOW = Instant.parse("2026-03-04T05:06:07Z");

  @TempDir private Path root;
  private Instance instance;
  private MysqlDataLayout layout;
  private Path file;
  private byte[] before;
  private byte[] whole;

  @BeforeEach
  void make() throws IOException {
    instance = MysqlInstances.anInstance().root(root).mode("rpl_semi_sync").build();
    layout = MysqlDataLayout.of(instance);
    file = layout.binaryLogs().resolve("binlog.000007");
    before = log(rows(A, 1));
    whole = log(rows(A, 1), rows(A, 2), change(A, 3, "late", "CREATE DATABASE late"));
    Files.createDirectories(layout.server().resolve("late"));
    Files.createDirectories(layout.binaryLogs());
    Files.createDirectories(layout.options().resolveSibling(""));
    Files.writeString(layout.server().resolve("ibdata1"), "");
    Files.writeString(layout.server().resolve("auto.cnf"), "[auto]\nserver-uuid=%s\n".formatted(A));
    Files.writeString(
        layout.binaryLogs().resolve("binlog.index"), "/x/binlog.000006\n/x/binlog.000007\n");
    Files.write(file, whole);
    settings("sync_binlog = 1");
  }

  private void settings(String line) throws IOException {
    Files.writeString(layout.options(), "[mysqld]\n" + line + "\n");
  }

  @Test
  void whatNobodyElseHasIsCutAndKept() throws IOException {
    BinlogTruncation.Result done = BinlogTruncation.run(layout, LIFE, KNOWN, NOW).orElseThrow();

    assertThat(done.transactions()).isEqualTo(GtidSet.parse(A + ":2-3"));
    assertCut();
    assertThat(root.resolve("DATA_MOUNT").resolve(done.kept()).resolve("binlog/binlog.000007"))
        .hasBinaryContent(log(rows(A, 2), change(A, 3, "late", "CREATE DATABASE late")));
  }

  /** With its old server_uuid, the server would reuse GTIDs that other servers may know. */
  private void assertCut() {
    assertThat(file).hasBinaryContent(before);
    assertThat(layout.server().resolve("late")).doesNotExist();
    assertThat(layout.server().resolve("auto.cnf")).doesNotExist();
    assertThat(DirectoryId.of(layout.server())).isPresent();
    assertThat(layout.server().resolveSibling("cut")).doesNotExist();
  }

  @Test
  void whereNothingIsUnknownNothingIsChanged() throws IOException {
    assertThat(BinlogTruncation.run(layout, LIFE, GtidSet.parse(A + ":1-3"), NOW)).isEmpty();

    assertUntouched();
  }

  private void assertUntouched() {
    assertThat(file).hasBinaryContent(whole);
    assertThat(layout.server().resolve("late")).exists();
    assertThat(layout.server().resolve("auto.cnf")).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sync_binlog = 0",
        "innodb_flush_log_at_trx_commit = 2",
        "loose_rpl_semi_sync_source_wait_point = AFTER_COMMIT"
      })
  void aServerWithRelaxedDurabilityIsLeftAlone(String line) throws IOException {
    settings(line);

    assertThatThrownBy(() -> BinlogTruncation.run(layout, LIFE, KNOWN, NOW))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(" isn't ");
    assertUntouched();
  }

  /** Durability that was relaxed at runtime doesn't show in any configuration file. */
  @Test
  void aServerThatOnceHadRelaxedDurabilityIsLeftAlone() throws IOException {
    Files.createFile(layout.server().resolveSibling("late-writes"));

    assertThat(new HeldStart().holdStatus(instance)).isEmpty();
    assertThatThrownBy(() -> BinlogTruncation.run(layout, LIFE, KNOWN, NOW))
        .hasMessage("its commits were not always flushed to disk");
    assertUntouched();
    RelaxedDurability.clear(layout);
    assertThat(new HeldStart().holdStatus(instance)).isPresent();
  }

  /** The new source is lost too, and this server has transactions that no other server has. */
  @Test
  void aCutThatHasNotBegunIsForgotten() throws IOException {
    note("binlog.000007");

    BinlogTruncation.cancel(layout, LIFE);
    BinlogTruncation.finish(layout);

    assertUntouched();
  }

  @Test
  void itIsKeptFromStartingWhileItIsBeingCut() throws IOException {
    var start = new HeldStart();
    assertThat(start.holdStatus(instance)).isPresent();
    start.begin();
    Files.delete(layout.server().resolve("auto.cnf"));

    assertThat(start.holdStatus(instance)).isPresent();
    start.release(LIFE);
    assertThat(start.holdStatus(instance)).isEmpty();
  }

  @Test
  void aServerThatWasStartedSinceOrHasTablesInANewDatabaseIsLeftAlone() throws IOException {
    assertThatThrownBy(() -> BinlogTruncation.run(layout, A + "/binlog.000006", KNOWN, NOW))
        .hasMessage("the server has been started since");
    Files.writeString(layout.server().resolve("late/t.ibd"), "");
    assertThatThrownBy(() -> BinlogTruncation.run(layout, LIFE, KNOWN, NOW))
        .hasMessage("the directory of database late isn't empty");
    assertUntouched();
  }

  /** The agent may have died at any step after it wrote the marker file. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aStartGoesOnWithWhatWasInterrupted(int done) throws IOException {
    note("binlog.000007");
    if (done > 0) {
      Files.delete(layout.server().resolve("auto.cnf"));
    }
    if (done > 1) {
      Files.write(file, before);
    }

    BinlogTruncation.finish(layout);

    assertCut();
  }

  /** The server was started by something that ignored the marker file, so it has a newer binlog. */
  @Test
  void aServerThatWasStartedSinceIsNotCut() throws IOException {
    note("binlog.000006");

    BinlogTruncation.finish(layout);

    assertUntouched();
    assertThat(layout.server().resolveSibling("cut")).doesNotExist();
  }

  private void note(String name) throws IOException {
    Files.writeString(
        layout.server().resolveSibling("cut"),
        "%s\n%d\n%d\nlate".formatted(name, before.length, whole.length));
  }

  @Test
  void aKilledSourceIsKeptFromStartingUntilThatIsDecided() {
    var start = new HeldStart();

    assertThat(start.holdStatus(instance).map(Health::facts).orElseThrow())
        .containsEntry(MysqlHealthFacts.KILLED, LIFE);
    start.begin();
    start.release("another life");
    assertThat(start.holdStatus(instance)).isPresent();
    start.release(LIFE);
    assertThat(start.holdStatus(instance)).isEmpty();
  }

  @Test
  void othersStartAtOnce() throws IOException {
    assertThat(new HeldStart(Duration.ZERO).holdStatus(instance)).as("waited in vain").isEmpty();
    Instance alone = MysqlInstances.anInstance().root(root).mode("rpl_async").build();
    assertThat(new HeldStart().holdStatus(alone)).as("replicas may lack something").isEmpty();
    Files.write(file, log(rows(A.replace('3', '4'), 1)));
    assertThat(new HeldStart().holdStatus(instance)).as("a replica").isEmpty();
    whole[21] = 0;
    Files.write(file, whole);
    assertThat(new HeldStart().holdStatus(instance)).as("stopped in order").isEmpty();
    Files.delete(file);
    assertThat(new HeldStart().holdStatus(instance)).isEmpty();
  }
}
