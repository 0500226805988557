package io.upm.plugin.mysql.backup.pitr;

import static io.upm.plugin.mysql.backup.MysqlBackups.A;
import static io.upm.plugin.mysql.binlog.LogBytes.ddl;
import static io.upm.plugin.mysql.binlog.LogBytes.deletes;
import static io.upm.plugin.mysql.binlog.LogBytes.inserts;
import static io.upm.plugin.mysql.binlog.LogBytes.updates;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.binlog.LogBytes;
import io.upm.plugin.mysql.binlog.RestorePointStatement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BinlogAccidentScanTest {
  @TempDir Path directory;

  private long rowsToday;
  private int questions;
  private int transactions;
  private final List<String> found = new ArrayList<>();
  private final BinlogAccidentScan scan =
      new BinlogAccidentScan(_ -> {
        questions++;
        return rowsToday;
      });

  @ParameterizedTest
  @CsvSource({"10, 0, 1", "9, 0, 0", "10, 1000000, 0", "50, 100, 1", "50, 110, 1", "40, 100, 0"})
  void anUpdateIsListedFromHalfOfTheTable(int updated, long today, int entries) throws IOException {
    rowsToday = today;
    read(commit(updates('t', updated)));

    assertThat(found).hasSize(entries);
  }

  @ParameterizedTest
  @CsvSource({"50, 50, 1", "50, 100, 1", "100, 0, 1", "25, 75, 0"})
  void aDeleteIsListedWhetherOrNotTheStatisticsHaveIt(int deleted, long today, int entries)
      throws IOException {
    rowsToday = today;
    read(commit(deletes('t', deleted)));

    assertThat(found).hasSize(entries);
  }

  @Test
  void rowsAreSummedForEachTableAndTransaction() throws IOException {
    read(
        commit(updates('t', 6), updates('u', 6), updates('t', 6), deletes('t', 11)),
        commit(updates('u', 6)));

    assertThat(found).containsExactly("1 UPDATE t 12", "1 DELETE t 11");
  }

  @Test
  void largeUpdatesAreJudgedByTheirExactRows() throws IOException {
    rowsToday = 3000;
    read(
        commit(updates('t', 1000)),
        commit(updates('t', 1500), updates('u', 2000), updates('t', 1)));

    assertThat(found).containsExactly("2 UPDATE t 1501", "2 UPDATE u 2000");
  }

  @Test
  void aLargeUpdateWithDamagedRowsIsListedWithoutACount() throws IOException {
    byte[] damaged = commit(updates('t', 1000));
    // The first value becomes NULL, so the last row ends after the event.
    damaged[damaged.length - 10_000] = 1;
    read(damaged);

    assertThat(found).containsExactly("1 UPDATE t 0");
  }

  @Test
  void laterInsertsHideNoAccident() throws IOException {
    rowsToday = 3000;
    read(commit(inserts('t', 1000)));
    read(commit(deletes('t', 20), inserts('t', 1000)), commit(inserts('t', 1000)));

    assertThat(found).containsExactly("2 DELETE t 20");
  }

  @Test
  void aPurgeInBatchesIsListedOnlyAtItsEnd() throws IOException {
    read(IntStream.range(0, 100).mapToObj(_ -> commit(deletes('t', 100))).toArray(byte[][]::new));

    assertThat(found).containsExactly("98 DELETE t 100", "99 DELETE t 100", "100 DELETE t 100");
  }

  @Test
  void manySmallTransactionsHideNoAccidentAndAskOnce() throws IOException {
    rowsToday = 11_000;
    var all = new ArrayList<>(List.of(commit(updates('t', 1000))));
    IntStream.range(0, 9000).forEach(_ -> all.add(commit(updates('t', 10), inserts('t', 1))));
    read(all.toArray(byte[][]::new));

    assertThat(found).containsExactly("1 UPDATE t 1000");
    assertThat(questions).isOne();
  }

  @Test
  void onlyAStatementInTheSystemDatabaseIsARestorePoint() throws IOException {
    String statement = RestorePointStatement.of("V1.2");
    read(commit(ddl(statement)), commit(ddl(statement.replace("mysql.", "shop."))));

    assertThat(found).containsExactly("1 RESTORE_POINT V1.2 0");
  }

  @Test
  void anIncompleteLastTransactionIsLeftForLater() throws IOException {
    byte[] log = LogBytes.log(commit(updates('t', 10)), commit(updates('u', 10), updates('v', 10)));

    assertThat(readUpTo(log, log.length - 30)).isEmpty();
    assertThat(found).containsExactly("1 UPDATE t 10");
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aDamagedByteCostsNoOtherEntrySilently() throws IOException {
    byte[] first = commit(updates('t', 10));
    byte[] damaged = commit(ddl("BEGIN"), updates('u', 10));
    byte[] last = commit(ddl("TRUNCATE v"));
    int gtidEventBytes = commit().length;
    int messages = 0;
    for (int at = 0; at < damaged.length; at++) {
      for (int mask : List.of(0x01, 0x40, 0xff)) {
        byte[] changed = damaged.clone();
        changed[at] = (byte) (changed[at] ^ mask);
        found.clear();
        Optional<String> message;
        try {
          message = read(first, changed, last);
        } catch (IOException e) {
          message = Optional.of(String.valueOf(e.getMessage()));
        }
        messages += message.isPresent() ? 1 : 0;
        assertThat(found).as("byte %d", at).contains("1 UPDATE t 10");
        if (message.isEmpty() || at >= gtidEventBytes) {
          assertThat(found).as("byte %d ^ %d", at, mask).contains("3 TRUNCATE v 0");
        }
      }
    }
    assertThat(messages).isPositive();
  }

  private byte[] commit(byte[]... events) {
    return LogBytes.transaction(A, ++transactions, events);
  }

  private Optional<String> read(byte[]... commits) throws IOException {
    byte[] log = LogBytes.log(commits);
    return readUpTo(log, log.length);
  }

  private Optional<String> readUpTo(byte[] log, int bytes) throws IOException {
    return scan.read(
        Files.write(directory.resolve("binlog.000001"), log),
        bytes,
        one ->
            found.add(
                "%s %s %s %d"
                    .formatted(
                        one.transaction().replace(A + ":", ""),
                        one.kind(),
                        one.objectName(),
                        one.rows())));
  }
}
