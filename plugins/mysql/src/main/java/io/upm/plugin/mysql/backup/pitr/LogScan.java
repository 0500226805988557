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

  /** Parses the start of a GTID event's body. */
  static CommittedTransaction transaction(byte[] start) throws IOException {
    long time = time(start, TIMES_AT);
    if ((time & ORIGINAL_FOLLOWS) != 0) {
      time = time(start, TIMES_AT + TIME_BYTES);
    }
    return new CommittedTransaction(
        LogEvents.parseGtid(start).toString(), Instant.EPOCH.plus(time, ChronoUnit.MICROS));
  }

  /** Returns a transaction's size, including its GTID event, from that event's body. */
  static long transactionBytes(byte[] body) throws EOFException {
    boolean hasTwoTimes = (time(body, TIMES_AT) & ORIGINAL_FOLLOWS) != 0;
    int at = TIMES_AT + (hasTwoTimes ? 2 : 1) * TIME_BYTES;
    // It is a length-encoded integer, whose first byte is the value or selects its size.
    int first = (int) littleEndian(body, at, 1);
    return switch (first) {
      case 0xfc -> littleEndian(body, at + 1, 2);
      case 0xfd -> littleEndian(body, at + 1, 3);
      case 0xfe -> littleEndian(body, at + 1, 8);
      default -> first;
    };
  }

  private static long time(byte[] bytes, int at) throws EOFException {
    return littleEndian(bytes, at, TIME_BYTES);
  }

  private static long littleEndian(byte[] bytes, int at, int length) throws EOFException {
    if (bytes.length < at + length) {
      throw new EOFException("it ends within an event");
    }
    long value = 0;
    for (int index = length - 1; index >= 0; index--) {
      value = value << 8 | bytes[at + index] & 0xff;
    }
    return value;
  }
}
