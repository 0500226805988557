package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.binlog.LogEvent;
import io.upm.plugin.mysql.binlog.LogEvents;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads the GTIDs and microsecond commit times from a binary log file. It skips everything else, so
 * its memory use is constant. The format is described in MySQL's source documentation: <a
 * href="https://dev.mysql.com/doc/dev/mysql-server/latest/page_protocol_replication_binlog_event.html">Binlog
 * Event</a> and the classes {@code Log_event_header} and {@code Gtid_event}.
 */
final class LogScan {
  // The times follow the flags, the UUID, the number, the clock type and two logical timestamps.
  private static final int TIMES_AT = 42;
  private static final int TIME_BYTES = 7;
  private static final int GTID_BYTES = TIMES_AT + 2 * TIME_BYTES;
  private static final long ORIGINAL_FOLLOWS = 1L << 55;
  private static final int BUFFER = 64 << 10;

  private LogScan() {}

  /**
   * Visits the transactions in order.
   *
   * @param visitor receives each transaction, and returns whether to continue
   * @throws IOException if the file can't be read or is not a binary log
   */
  static void read(Path file, Predicate<CommittedTransaction> visitor) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER)) {
      read(in, visitor);
    }
  }

  static void read(InputStream in, Predicate<CommittedTransaction> visitor) throws IOException {
    var events = new LogEvents(in);
    boolean proceed = true;
    while (proceed) {
      Optional<LogEvent> event = events.next();
      proceed = event.isPresent() && visit(event.get(), events, visitor);
    }
  }

  private static boolean visit(
      LogEvent event, LogEvents events, Predicate<CommittedTransaction> visitor)
      throws IOException {
    return switch (event.type()) {
      case LogEvent.GTID -> visitor.test(transaction(events.body(GTID_BYTES)));
      case LogEvent.ANONYMOUS -> throw new IOException("it holds transactions without a GTID");
      case LogEvent.TAGGED -> throw new IOException("it holds transactions with a tagged GTID");
      default -> true;
    };
  }

  private static CommittedTransaction transaction(byte[] start) throws IOException {
    if (start.length < GTID_BYTES) {
      throw new EOFException("it ends within an event");
    }
    long time = time(start, TIMES_AT);
    if ((time & ORIGINAL_FOLLOWS) != 0) {
      time = time(start, TIMES_AT + TIME_BYTES);
    }
    return new CommittedTransaction(
        LogEvents.parseGtid(start).toString(), Instant.EPOCH.plus(time, ChronoUnit.MICROS));
  }

  private static long time(byte[] bytes, int at) {
    long time = 0;
    for (int index = TIME_BYTES - 1; index >= 0; index--) {
      time = time << 8 | bytes[at + index] & 0xff;
    }
    return time;
  }
}
