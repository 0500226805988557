package io.upm.plugin.mysql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlInstances;
import io.upm.plugin.mysql.client.UnsafeCrash;
import io.upm.plugin.mysql.client.UnsafeCrash.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which kinds of server termination make the data untrusted. */
class CrashMarkerTest {
  private static final Map<String, String> DURABLE = Map.of("sync_binlog", "1");
  private static final Map<String, String> RELAXED = Map.of("sync_binlog", "0");

  @TempDir private Path root;
  private MysqlDataLayout layout;
  private Instant now = Instant.EPOCH;
  private final DurabilityWatch watch = new DurabilityWatch(() -> now);

  @BeforeEach
  void createCrashedServer() throws IOException {
    layout = MysqlDataLayout.of(MysqlInstances.anInstance().root(root).mode("rpl_async").build());
    Files.createDirectories(layout.server().resolve("shop"));
    Files.createDirectories(layout.server().resolve("mysql"));
    Files.createFile(layout.server().resolve("mysql/slow_log.CSV"));
    Files.createDirectories(layout.binaryLogs());
    Files.createDirectories(layout.options().resolveSibling(""));
    Files.writeString(layout.binaryLogs().resolve("binlog.index"), "/x/binlog.000007\n");
    writeLog(1);
    option("sync_binlog = 1");
  }

  @Test
  void aCrashWithTheDefaultsIsSafe() throws IOException {
    watch.record(layout, DURABLE, true);

    assertThat(restart()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sync_binlog = 100", "innodb_flush_log_at_trx_commit = 2"})
  void aRelaxedParameterMakesACrashUnsafeButNotAShutdown(String line) throws IOException {
    option(line);
    writeLog(0);
    assertThat(restart()).isEmpty();

    writeLog(1);
    assertThat(restart()).contains(Cause.RELAXED_FLUSH);
  }

  @Test
  void theMarkerSurvivesLaterRestarts() throws IOException {
    watch.record(layout, RELAXED, false);
    restart();
    writeLog(0);

    assertThat(restart()).contains(Cause.RELAXED_FLUSH);
  }

  @Test
  void aPersistedValueOverridesTheOptionFile() throws IOException {
    option("sync_binlog = 0");
    persist("1");
    assertThat(restart()).isEmpty();

    option("sync_binlog = 1");
    persist("0");
    assertThat(restart()).contains(Cause.RELAXED_FLUSH);
  }

  @Test
  void aSettingThatWasUndoneCountsUntilEverythingIsFlushed() {
    watch.record(layout, RELAXED, true);
    now = now.plus(Duration.ofMinutes(59));
    watch.record(layout, DURABLE, true);
    assertThat(RelaxedDurability.wasObserved(layout)).isTrue();

    now = now.plus(Duration.ofMinutes(2));
    watch.record(layout, DURABLE, true);
    assertThat(RelaxedDurability.wasObserved(layout)).isFalse();
  }

  @Test
  void aMyisamTableCountsOnlyIfItWasInUseOnAWritableServer() throws IOException {
    byte[] header = new byte[32];
    Path index = Files.write(layout.server().resolve("shop/old.MYI"), header);
    watch.record(layout, DURABLE, true);
    assertThat(restart()).as("closed").isEmpty();

    header[25] = 1;
    Files.write(index, header);
    watch.record(layout, DURABLE, false);
    assertThat(restart()).as("on a replica").isEmpty();

    watch.record(layout, DURABLE, true);
    assertThat(restart()).contains(Cause.NON_TRANSACTIONAL_TABLES);
  }

  private Optional<Cause> restart() throws IOException {
    CrashMarker.recordLastRun(layout);
    RelaxedDurability.clear(layout);
    return CrashMarker.read(layout).map(UnsafeCrash::cause);
  }

  private void writeLog(int inUseFlag) throws IOException {
    byte[] log = new byte[32];
    log[21] = (byte) inUseFlag;
    Files.write(layout.binaryLogs().resolve("binlog.000007"), log);
  }

  private void option(String line) throws IOException {
    Files.writeString(layout.options(), "[mysqld]\n" + line + "\n");
  }

  private void persist(String value) throws IOException {
    Files.writeString(
        layout.server().resolve("mysqld-auto.cnf"),
        "{\"Version\": 2, \"mysql_dynamic_variables\": {\"sync_binlog\": {\"Value\": \"%s\"}}}"
            .formatted(value));
  }
}
