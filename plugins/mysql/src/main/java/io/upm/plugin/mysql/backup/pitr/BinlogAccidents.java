package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.plugin.kit.recovery.AccidentCollector;
import io.upm.plugin.kit.recovery.AccidentCoverage;
import io.upm.plugin.kit.recovery.ListAccidents;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.records.standby.SetHistory;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.Accident;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists the recorded accidents, and those in the source's own files that have no record. A position
 * of an {@link AccidentCoverage} is the number of transactions so far.
 */
public final class BinlogAccidents implements ListAccidents.Logs {
  private static final Duration NEW_FILES_TIMEOUT = Duration.ofSeconds(20);

  /** The source may still have days of files that were archived without a record. */
  private static final Duration OLD_FILES_TIMEOUT = Duration.ofSeconds(4);

  /** The transactions that a restore can stop before. */
  private record Window(ArchivedBackup oldest, GtidSet transactions) {
    long start() {
      return oldest.maxGtids().count();
    }

    boolean includes(Accident accident) {
      try {
        return transactions.contains(GtidSet.parse(accident.transaction()));
      } catch (IllegalArgumentException damaged) {
        return false;
      }
    }
  }

  @Override
  public void search(
      SetHistory history, ObjectStore store, AccidentCollector collector, ActionContext context) {
    try (MysqlSession session = LocalMysql.open(context);
        var statistics = new TableStatistics(context.instance(), context.accounts())) {
      if (!session.global("lower_case_table_names").equals("0")) {
        collector.useLowerCaseNames();
      }
      var logs = new ServerLogs(session);
      Optional<Window> found = findWindow(history, store, logs.executed());
      if (found.isEmpty()) {
        collector.noteMissingBackup();
        return;
      }
      Window window = found.get();
      // This comes before the journal, which then has at least that range.
      Optional<AccidentCoverage> recorded =
          readCoverage(SetHistories.placeOf(history.set()), store, logs);
      searchLocalFiles(logs, window, recorded, collector, statistics, context.instance());
      for (String folder : history.folders()) {
        new BinlogArchive(SetHistories.placeOf(folder), store)
            .accidents()
            .read(
                BinlogArchive.earliestLink(window.oldest()),
                (_, one) -> window.includes(one),
                collector);
      }
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  private static Optional<Window> findWindow(
      SetHistory history, ObjectStore store, GtidSet executed) {
    return history.folders().stream()
        .flatMap(folder ->
            BackupArchive.open(SetHistories.placeOf(folder), store)
                .usableFulls()
                .filter(full ->
                    history.includes(folder, full.until()) && executed.contains(full.gtids()))
                .findFirst()
                .stream())
        .min(Comparator.comparing(ArchivedBackup::until))
        .map(oldest -> new Window(oldest, executed.minus(oldest.maxGtids())));
  }

  private static Optional<AccidentCoverage> readCoverage(
      Place set, ObjectStore store, ServerLogs logs) throws SQLException {
    List<ArchivedBackup> ends =
        Stream.of(
                new RefusedManifests()
                    .skipping(new BinlogArchive(set, store)::head)
                    .flatMap(head -> head),
                BackupArchive.open(set, store).newestBinlogBackup())
            .flatMap(Optional::stream)
            .toList();
    GtidSet executed = logs.executed();
    return ends.stream()
        .filter(end -> executed.contains(end.gtids()))
        .flatMap(end -> AccidentCoverage.of(end.manifest()).stream())
        .max(Comparator.comparingLong(AccidentCoverage::end));
  }

  /** Goes back through the files, until they and the records cover the window. */
  private static void searchLocalFiles(
      ServerLogs logs,
      Window window,
      Optional<AccidentCoverage> recorded,
      AccidentCollector collector,
      TableStatistics statistics,
      Instance unit)
      throws SQLException {
    var scan = new BinlogAccidentScan(statistics::estimateRows);
    GtidSet purged = logs.purged();
    long coveredFrom = Long.MAX_VALUE;
    Instant coveredSince = Instant.now();
    Duration timeout = recorded.isPresent() ? NEW_FILES_TIMEOUT : OLD_FILES_TIMEOUT;
    for (Map.Entry<String, Long> file : logs.sizes().reversed().entrySet()) {
      Path path = MysqlDataLayout.of(unit).binaryLogs().resolve(file.getKey());
      try {
        long start = logs.previous(file.getKey()).plus(purged).count();
        if (start < coveredFrom) {
          scan.read(
                  path,
                  file.getValue(),
                  statistics.withCascades(
                      one -> Optional.of(one).filter(window::includes).ifPresent(collector::add)))
              .ifPresent(collector::noteMissingEntries);
          coveredSince = ServerLogs.creationTime(path);
          coveredFrom = start;
        }
      } catch (IOException | SQLException e) {
        // The server may have purged it meanwhile.
        collector.noteMissingEntries(BinlogAccidentScan.describeFailure(file.getKey(), e));
        break;
      }
      if (recorded.isPresent() && recorded.get().reaches(coveredFrom)) {
        coveredFrom = recorded.get().start();
        coveredSince = recorded.get().since();
        timeout = OLD_FILES_TIMEOUT;
      }
      if (coveredFrom <= window.start()) {
        return;
      }
      if (collector.hasTaken(timeout)) {
        break;
      }
    }
    collector.noteUnrecordedBefore(coveredSince);
  }
}
