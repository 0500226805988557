package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.recovery.AccidentRecorder;
import io.upm.plugin.kit.recovery.PrecedingDrops;
import io.upm.plugin.kit.recovery.RecoveryEngine;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.binlog.DestructiveStatement;
import io.upm.plugin.mysql.binlog.LogEvent;
import io.upm.plugin.mysql.binlog.LogEvents;
import io.upm.plugin.mysql.binlog.LogInput;
import io.upm.plugin.mysql.binlog.LoggedStatement;
import io.upm.plugin.mysql.binlog.RestorePointStatement;
import io.upm.plugin.mysql.binlog.RowCounter;
import io.upm.plugin.mysql.binlog.RowCounter.LoggedTable;
import io.upm.spi.capability.Accident;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Finds the accidents and restore points in a server's binary log files. A GTID event has its
 * transaction's size, so the scan continues after one that it can't read. Not thread-safe.
 */
public final class BinlogAccidentScan {
  private static final int MAX_BODY_BYTES = 1 << 20;

  /** A flag in the first byte of a GTID event. */
  private static final int MAY_HAVE_STATEMENTS = 1;

  private static final String WRONG_SIZE = "its size is wrong";

  private final MassChanges changes;

  /**
   * @param statistics returns a table's current rows, or 0 if that is unknown
   */
  public BinlogAccidentScan(ToLongFunction<LoggedTable> statistics) {
    this.changes = new MassChanges(statistics);
  }

  /**
   * Reads the transactions that are complete within a file's first bytes. Read the newest file
   * first, because the later changes tell how large a table was.
   *
   * @param bytes the size that the server reports, which may still be writing the file
   * @return a message about the first transaction that was skipped, because it can't be read
   * @throws IOException if the rest of the file can't be read; the earlier entries are reported
   */
  public Optional<String> read(Path file, long bytes, Consumer<Accident> found) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      var scan = new FileScan(file, channel, found);
      scan.readUpTo(bytes);
      return scan.damage.map(
          cause -> "In binary log %s, transaction %s.".formatted(file.getFileName(), cause));
    } catch (IndexOutOfBoundsException e) {
      throw new IOException("it has a truncated event", e);
    } finally {
      changes.endFile(found);
    }
  }

  private final class FileScan {
    private final Path file;
    private final FileChannel channel;
    private final Consumer<Accident> found;
    private final RowCounter rows = new RowCounter(RowCounter.LargeUpdates.SKIPPED);
    private final PrecedingDrops<Accident> definitionDrops = new PrecedingDrops<>();
    private LogInput in;
    private int checksumBytes;
    private Optional<String> damage = Optional.empty();

    /** The body of the current transaction's GTID event. */
    private byte[] gtid = {};

    FileScan(Path file, FileChannel channel, Consumer<Accident> found) throws IOException {
      this.file = file;
      this.channel = channel;
      this.found = found;
      this.in = new LogInput(Channels.newInputStream(channel), 0);
      LogEvents.requireMagic(in.readBytes(Integer.BYTES));
    }

    void readUpTo(long bytes) throws IOException {
      while (in.position() < bytes) {
        LogEvent event = in.readEvent();
        switch (event.type()) {
          case LogEvent.FORMAT ->
              checksumBytes = LogEvents.parseChecksumBytes(readBody(event, /* omittedBytes= */ 0));
          case LogEvent.GTID -> gtid = readBody(event, checksumBytes);
          case LogEvent.ANONYMOUS, LogEvent.TAGGED ->
              throw new IOException("it holds transactions without a plain GTID");
          case LogEvent.PREVIOUS_GTIDS, LogEvent.ROTATE, LogEvent.STOP -> {}
          default -> noteDamage("an event of type %d follows it".formatted(event.type()));
        }
        in.skipTo(event.end());
        if (event.type() == LogEvent.GTID) {
          long end = event.at() + LogScan.transactionBytes(gtid);
          if (end >= event.end() && end <= bytes) {
            readTransaction(end);
          } else if (!skipToNextTransaction(bytes)) {
            return;
          }
        }
      }
    }

    /** Only the last transaction can be incomplete, so the size of any other is wrong. */
    private boolean skipToNextTransaction(long bytes) throws IOException {
      while (in.position() + LogEvent.HEADER_BYTES <= bytes) {
        LogEvent event = in.readEvent();
        if (event.type() == LogEvent.GTID) {
          skipDamaged(WRONG_SIZE, event.at());
          return true;
        }
        in.skipTo(Math.min(event.end(), bytes));
      }
      return false;
    }

    private void readTransaction(long end) throws IOException {
      var transaction = new ScannedTransaction(file, gtid, in.position(), end, checksumBytes);
      rows.startTransaction();
      try {
        readEvents(transaction, end);
      } catch (IOException | RuntimeException e) {
        skipDamaged(Objects.requireNonNullElse(e.getMessage(), e.toString()), end);
      }
      for (RowCounter.ChangedTable changed : rows.changedTables()) {
        if (!DestructiveStatement.isSystemDatabase(changed.table().database())) {
          changes.add(changed, transaction, found);
        }
      }
    }

    private void readEvents(ScannedTransaction transaction, long end) throws IOException {
      while (in.position() < end) {
        LogEvent event = in.readEvent();
        if (event.type() == LogEvent.GTID) {
          skipDamaged(WRONG_SIZE, event.at());
          return;
        }
        if (event.type() != LogEvent.QUERY) {
          rows.read(event, in, checksumBytes);
        } else if ((gtid[0] & MAY_HAVE_STATEMENTS) != 0) {
          report(LoggedStatement.parseText(readBody(event, checksumBytes)), transaction);
        }
        in.skipTo(event.end());
      }
      in.skipTo(end);
    }

    private void skipDamaged(String cause, long next) throws IOException {
      noteDamage(cause);
      rows.forgetTables();
      in = new LogInput(Channels.newInputStream(channel.position(next)), next);
    }

    private void noteDamage(String cause) throws IOException {
      if (damage.isEmpty()) {
        damage =
            Optional.of(LogEvents.parseGtid(gtid) + " can't be searched for accidents: " + cause);
      }
    }

    private byte[] readBody(LogEvent event, int omittedBytes) throws IOException {
      return in.readBytes(Math.clamp(event.size() - (long) omittedBytes, 0, MAX_BODY_BYTES));
    }

    private void report(LoggedStatement statement, ScannedTransaction transaction) {
      List<DestructiveStatement> all = DestructiveStatement.parse(statement);
      boolean losesData = all.stream().anyMatch(one -> one.kind() != Accident.Kind.DROP_DEFINITION);
      for (DestructiveStatement one : all) {
        boolean isDefinition = one.kind() == Accident.Kind.DROP_DEFINITION;
        var table = new LoggedTable(one.database(), isDefinition ? "" : one.table());
        Accident entry = transaction.entry(one.kind(), table, one.detail(), /* rows= */ 0);
        // The steps of a recovery neither start nor continue an accident.
        boolean isStaged = one.table().startsWith(RecoveryEngine.STAGING_PREFIX);
        if (!isDefinition) {
          if (!isStaged && one.kind() != Accident.Kind.DROP_DATABASE) {
            definitionDrops.takeBefore(one.database(), entry.time(), one.kind()).forEach(found);
          }
          found.accept(entry);
        } else if (!losesData && !isStaged) {
          definitionDrops.add(one.database(), entry.time(), entry);
        }
      }
      RestorePointStatement.parseName(statement).map(transaction::restorePoint).ifPresent(found);
    }
  }

  /**
   * Returns the accidents of some files in a unit's log directory. If a part can't be read, it
   * fails after it has reported all others.
   */
  static AccidentRecorder.Finder of(List<BinlogFile> files, Instance unit, Accounts accounts) {
    return found -> {
      var problems = new ArrayList<String>();
      try (var statistics = new TableStatistics(unit, accounts)) {
        var scan = new BinlogAccidentScan(statistics::estimateRows);
        for (BinlogFile file : files.reversed()) {
          Path path = MysqlDataLayout.of(unit).binaryLogs().resolve(file.name());
          try {
            scan.read(path, file.bytes(), statistics.withCascades(found)).ifPresent(problems::add);
          } catch (IOException e) {
            problems.add(describeFailure(file.name(), e));
          }
        }
      }
      if (!problems.isEmpty()) {
        throw new IOException(problems.getFirst());
      }
    };
  }

  static String describeFailure(String file, Exception cause) {
    return "Binary log %s can't be searched: %s.".formatted(file, cause.getMessage());
  }
}
