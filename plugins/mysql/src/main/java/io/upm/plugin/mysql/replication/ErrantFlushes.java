package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds errant transactions that are only FLUSH statements. {@code super_read_only} allows FLUSH,
 * which monitoring tools run, and a replica logs it under a GTID of its own (<a
 * href="https://dev.mysql.com/doc/refman/8.4/en/flush.html">manual, 15.7.8.3</a>). Such a
 * transaction changes no data, so it must block neither a failover nor the replica's replication.
 * This class scans the replica's binary log to identify them. Thread-safe.
 */
final class ErrantFlushes {
  private static final int PAGE = 2000;
  private static final int MAX_PAGES = 20;

  private static final String EVENTS = "SHOW BINLOG EVENTS IN ? FROM ? LIMIT ?";

  private static final Pattern GTID = Pattern.compile(".*'([^']+)'.*", Pattern.DOTALL);

  /** Allows a leading {@code use}, and the comments with which tools identify themselves. */
  private static final Pattern FLUSH =
      Pattern.compile(
          "(use `([^`]|``)*`; )?(\\s|/\\*[^!+].*?\\*/)*FLUSH\\s.*",
          Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  /**
   * The progress of the scan of one server's binary logs.
   *
   * @param file the current log file
   * @param position the position of the next event
   * @param transaction the GTID that the next event belongs to; empty once its first event was seen
   * @param found the FLUSH transactions found so far
   */
  record ScanState(String file, long position, GtidSet transaction, GtidSet found) {
    /** Advances over the next events of the same file. */
    ScanState advance(List<Map<String, String>> events) {
      ScanState scan = this;
      for (Map<String, String> event : events) {
        scan = scan.advance(event);
      }
      return scan;
    }

    private ScanState advance(Map<String, String> event) {
      String type = event.getOrDefault("event_type", "");
      String info = event.getOrDefault("info", "");
      long next = Long.parseLong(event.getOrDefault("end_log_pos", "0"));
      Matcher gtid = GTID.matcher(info);
      if (type.startsWith("Gtid") && gtid.matches()) {
        return new ScanState(file, next, GtidSet.parse(gtid.group(1)), found);
      }
      boolean flushes = type.equals("Query") && FLUSH.matcher(info).matches();
      return new ScanState(file, next, GtidSet.EMPTY, flushes ? found.plus(transaction) : found);
    }
  }

  private final Map<String, ScanState> scans = new ConcurrentHashMap<>();

  /**
   * Returns those of a server's own transactions that are only a FLUSH.
   *
   * @param errant the transactions that only this server has
   */
  GtidSet findAmong(GtidSet errant, MysqlServerState state, MysqlSession session)
      throws SQLException {
    if (!mayContainFlushes(errant, state)) {
      return GtidSet.EMPTY;
    }
    String uuid = state.identity().uuid();
    GtidSet own = ownTransactions(errant, state);
    ScanState scan = scans.get(uuid);
    if (scan == null) {
      scan = startScan(own, session).orElse(null);
    }
    if (scan == null) {
      return GtidSet.EMPTY;
    }
    scan = continueScan(scan, session);
    scans.put(uuid, scan);
    return own.minus(own.minus(scan.found()));
  }

  /**
   * Commits empty transactions with these GTIDs on the source, so that every server gets them. This
   * waits until the source has enough semi-sync replicas, which may have to be re-cloned first.
   */
  static Optional<Decision> injectEmptyTransactions(
      MysqlSituation situation, ReachableServer source) {
    GtidSet missing = situation.observation().evidence().errantFlushes().minus(source.executed());
    return missing.isEmpty() || source.state().semiSync().lacksReplicas()
        ? Optional.empty()
        : Optional.of(
            new Decision.Perform(
                MysqlSteps.commitEmptyTransactions(
                    source,
                    missing,
                    "FLUSH on a replica created errant transactions that %s lacks"
                        .formatted(source.name()))));
  }

  /** Whether the binary logs are worth scanning. */
  static boolean mayContainFlushes(GtidSet errant, MysqlServerState state) {
    return state.isReadOnly() && !ownTransactions(errant, state).isEmpty();
  }

  private static GtidSet ownTransactions(GtidSet errant, MysqlServerState state) {
    return errant.minus(errant.withoutOrigin(state.identity().uuid()));
  }

  /** Starts at the newest file that begins before all of these transactions. */
  private static Optional<ScanState> startScan(GtidSet own, MysqlSession session)
      throws SQLException {
    for (Map<String, String> log : session.rows("SHOW BINARY LOGS").reversed()) {
      String file = log.getOrDefault("log_name", "");
      Optional<GtidSet> before =
          session.rows(EVENTS, file, 4, 2).stream()
              .filter(event -> event.getOrDefault("event_type", "").equals("Previous_gtids"))
              .map(event -> GtidSet.parse(event.getOrDefault("info", "")))
              .findFirst();
      if (before.filter(gtids -> own.minus(gtids).equals(own)).isPresent()) {
        return Optional.of(new ScanState(file, 4, GtidSet.EMPTY, GtidSet.EMPTY));
      }
    }
    return Optional.empty();
  }

  /**
   * Scans to the end of the logs, or up to the page limit. The next observation continues from
   * there.
   */
  private static ScanState continueScan(ScanState from, MysqlSession session) throws SQLException {
    ScanState scan = from;
    for (int page = 0; page < MAX_PAGES; page++) {
      List<Map<String, String>> events = session.rows(EVENTS, scan.file(), scan.position(), PAGE);
      scan = scan.advance(events);
      if (events.size() < PAGE) {
        Optional<String> next = nextLogFile(scan.file(), session);
        if (next.isEmpty()) {
          return scan;
        }
        scan = new ScanState(next.get(), 4, GtidSet.EMPTY, scan.found());
      }
    }
    return scan;
  }

  private static Optional<String> nextLogFile(String file, MysqlSession session)
      throws SQLException {
    return session.rows("SHOW BINARY LOGS").stream()
        .map(log -> log.getOrDefault("log_name", ""))
        .filter(name -> name.compareTo(file) > 0)
        .findFirst();
  }
}
