package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.binlog.LogEvent;
import io.upm.plugin.mysql.binlog.LogInput;
import io.upm.plugin.mysql.binlog.RowCounter;
import io.upm.plugin.mysql.binlog.RowCounter.ChangedTable;
import io.upm.plugin.mysql.binlog.RowCounter.LoggedTable;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.TableName;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A transaction in a binary log file. Few become entries, so it parses only on demand. */
final class ScannedTransaction {
  private final Path file;
  private final byte[] gtid;
  private final long start;
  private final long end;
  private final int checksumBytes;
  private @Nullable Map<LoggedTable, Long> updatedRows;

  /**
   * @param gtid the body of its GTID event
   * @param start the offset of the event after that one
   */
  ScannedTransaction(Path file, byte[] gtid, long start, long end, int checksumBytes) {
    this.file = file;
    this.gtid = gtid;
    this.start = start;
    this.end = end;
    this.checksumBytes = checksumBytes;
  }

  Accident entry(Accident.Kind kind, LoggedTable table, String detail, long rows) {
    CommittedTransaction commit = commit();
    return new Accident(
        commit.time(),
        kind,
        table.database(),
        new TableName(/* schema= */ "", table.name()),
        commit.gtid(),
        BinlogRecoveryTarget.BEFORE + commit.gtid(),
        detail,
        rows);
  }

  Accident restorePoint(String name) {
    CommittedTransaction commit = commit();
    return Accident.restorePoint(
        commit.time(), name, commit.gtid(), BinlogRecoveryTarget.BEFORE + commit.gtid());
  }

  private CommittedTransaction commit() {
    try {
      return LogScan.transaction(gtid);
    } catch (IOException e) {
      // The scan has read the transaction's size, which follows these fields.
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the transaction again, once for all its tables. Returns empty if it is damaged. */
  OptionalLong countUpdatedRows(LoggedTable table) {
    if (updatedRows == null) {
      updatedRows = readUpdatedRows();
    }
    Long rows = updatedRows.get(table);
    return rows == null ? OptionalLong.empty() : OptionalLong.of(rows);
  }

  private Map<LoggedTable, Long> readUpdatedRows() {
    try (InputStream stream = Files.newInputStream(file)) {
      stream.skipNBytes(start);
      var in = new LogInput(stream, start);
      var counter = new RowCounter(RowCounter.LargeUpdates.COUNTED);
      while (in.position() < end) {
        LogEvent event = in.readEvent();
        counter.read(event, in, checksumBytes);
        in.skipTo(event.end());
      }
      return counter.changedTables().stream()
          .collect(Collectors.toMap(ChangedTable::table, ChangedTable::updated));
    } catch (IOException | RuntimeException _) {
      return Map.of();
    }
  }
}
