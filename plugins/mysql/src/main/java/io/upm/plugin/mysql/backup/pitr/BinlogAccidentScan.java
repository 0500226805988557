package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.recovery.AccidentRecorder;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.binlog.DestructiveStatement;
import io.upm.plugin.mysql.binlog.LogEvent;
import io.upm.plugin.mysql.binlog.LogEvents;
import io.upm.plugin.mysql.binlog.LoggedStatement;
import io.upm.records.recovery.Accident;
import io.upm.records.recovery.TableName;
import io.upm.spi.instance.Instance;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the drops and truncations in a binary log file. It jumps over each transaction that has
 * only rows. DDL is never compressed.
 */
public final class BinlogAccidentScan {
  private static final int MAX_STATEMENT_BYTES = 1 << 20;

  /** A flag in the first byte of a GTID event. */
  private static final int MAY_HAVE_STATEMENTS = 1;

  private BinlogAccidentScan() {}

  /**
   * Reads the transactions that are complete within a file's first bytes.
   *
   * @param bytes the size that the server reports, which may still be writing the file
   */
  public static void read(Path file, long bytes, Consumer<Accident> found) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      var events = new LogEvents(in);
      int checksumBytes = 0;
      byte[] gtid = {};
      while (events.nextOffset() < bytes && events.next().orElse(null) instanceof LogEvent event) {
        if (event.type() == LogEvent.FORMAT) {
          checksumBytes = LogEvents.parseChecksumBytes(events.body(event.size()));
        } else if (event.type() == LogEvent.GTID) {
          gtid = events.body(event.size());
          long end = event.at() + LogScan.transactionBytes(gtid);
          if (end > bytes) {
            return;
          }
          if ((gtid[0] & MAY_HAVE_STATEMENTS) == 0) {
            events.skipTo(end);
          }
        } else if (event.type() == LogEvent.ANONYMOUS || event.type() == LogEvent.TAGGED) {
          throw new IOException("it holds transactions without a plain GTID");
        } else if (event.type() == LogEvent.QUERY) {
          report(
              gtid,
              events.body(Math.min(event.size() - checksumBytes, MAX_STATEMENT_BYTES)),
              found);
        }
      }
    }
  }

  private static void report(byte[] gtid, byte[] query, Consumer<Accident> found)
      throws IOException {
    for (DestructiveStatement one : DestructiveStatement.parse(LoggedStatement.parseText(query))) {
      CommittedTransaction commit = LogScan.transaction(gtid);
      found.accept(
          new Accident(
              commit.time(),
              one.kind(),
              one.database(),
              new TableName(/* schema= */ "", one.table()),
              commit.gtid(),
              BinlogRecoveryTarget.BEFORE + commit.gtid()));
    }
  }

  /** Returns the accidents of some files in a unit's log directory. */
  static AccidentRecorder.Finder of(List<BinlogFile> files, Instance unit) {
    return found -> {
      for (BinlogFile file : files) {
        read(MysqlDataLayout.of(unit).binaryLogs().resolve(file.name()), file.bytes(), found);
      }
    };
  }
}
