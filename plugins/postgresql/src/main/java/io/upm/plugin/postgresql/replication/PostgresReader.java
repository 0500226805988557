package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.client.FirstPassword;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.ArchivedTimeline;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.engine.HeldPrimaryStart;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.engine.StoppedPrimary;
import io.upm.plugin.postgresql.engine.UnloggedRowsWatch;
import io.upm.plugin.postgresql.metric.ReplicationWarnings;
import io.upm.plugin.postgresql.replication.PostgresState.ReceiverState;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the replication state of the servers. */
final class PostgresReader {

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /** Shorter than {@link #READ_TIMEOUT}, so that the actual error can still be reported. */
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(4);

  /**
   * Short timeouts for a server that its agent or its standbys can't reach either, because clients
   * wait during each observation.
   */
  private static final Duration AGENT_SILENT_TIMEOUT = Duration.ofMillis(800);

  private static final Duration PRIMARY_MISSED_TIMEOUT = Duration.ofMillis(400);

  private static final int MIN_MAJOR_VERSION = 15;

  private static final int CATCH_UP_POLLS = 5;
  private static final Duration CATCH_UP_PAUSE = Duration.ofMillis(10);

  private static final FirstPassword<SQLException> LOGIN =
      new FirstPassword<>(SQLException.class, PostgresFailure::isWrongPassword);

  /** The server-wide synchronous_commit: this session may have one of its role or database. */
  private static final String DURABILITY =
      """
      SELECT CASE WHEN NOT current_setting('fsync')::bool THEN 'fsync' WHEN lower(coalesce(
          (SELECT split_part(one, '=', 2) FROM pg_db_role_setting, unnest(setconfig) one
            WHERE setdatabase = 0 AND setrole = 0 AND starts_with(one, 'synchronous_commit=')),
          (SELECT setting FROM pg_settings WHERE name = 'synchronous_commit' AND source !~ 'user|database|global'),
          (SELECT setting FROM pg_file_settings WHERE lower(name) = 'synchronous_commit' AND error IS NULL
            ORDER BY seqno DESC LIMIT 1),
          'on')) NOT IN %s THEN 'synchronous_commit' END
      """
          .formatted(ReplicationWarnings.WAITS_FOR_FLUSH);

  /**
   * Must run before the positions are read: they are final only if the WAL receiver had already
   * stopped.
   */
  private static final String ROLE =
      """
      SELECT pg_is_in_recovery() AS standby, %s AS hears,
        EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'walreceiver') AS listens,
        EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'RecoveryRetrieveRetryInterval') AS drained,
        (extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint AS life,
        (pg_control_system()).system_identifier, (pg_control_init()).bytes_per_wal_segment,
        current_setting('%s', true) AS epoch, current_setting('%s', true) AS standing,
        current_setting('primary_conninfo') AS upstream, pg_read_file('%s', 0, 99, true) AS restore,
        current_setting('recovery_min_apply_delay') AS delay, current_setting('server_version_num')::int / 10000 AS major,
        current_setting('synchronous_standby_names') AS awaited,
        current_setting('cluster_name') || '/' || split_part(pg_read_file('postmaster.pid', 0, 99, true), chr(10), 1) AS process,
        current_setting('max_replication_slots')::int - (SELECT count(*) FROM pg_replication_slots) AS free,
        extract(epoch FROM greatest(pg_last_xact_replay_timestamp(), (pg_control_checkpoint()).checkpoint_time))::bigint AS replayed_at,
        %s AS conflict
      """
          .formatted(
              StandbyStart.IS_STREAMING,
              StandbyStart.EPOCH,
              StandbyStart.DATA_MARKER,
              ArchiveGeneration.RESTORE_ID_FILE,
              StandbyStart.REPLAY_CONFLICT);

  private static final String POSITIONS =
      """
      SELECT pg_last_wal_replay_lsn() AS replayed, pg_last_wal_receive_lsn() AS received,
        CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END AS paused,
        CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_flush_lsn() END AS flushed
      """;

  /**
   * Must run after the positions are read, so that the server doesn't appear to have diverged: a
   * later timeline with an earlier position is harmless.
   */
  private static final String WAL_FILES =
      """
      SELECT timeline, oldest, newest, pg_read_file('pg_wal/' || timeline || '.history', 0, 1000000, true) AS history
      FROM (SELECT max(left(name, 8)) FILTER (WHERE name ~ '^[0-9A-F]{24}$') AS timeline,
          min(substr(name, 9)) FILTER (WHERE name ~ '^[0-9A-F]{24}$') AS oldest, max(left(name, 8)) AS newest
        FROM (SELECT name COLLATE "C" FROM pg_ls_dir('pg_wal') name WHERE name ~ '^[0-9A-F]{8}') names) files
      """;

  private static final String SENDERS =
      """
      SELECT application_name, flush_lsn, coalesce(extract(epoch FROM replay_lag), 0)::bigint AS lag, replay_lsn,
        state = 'catchup' OR coalesce(replay_lag, '1 s') >= '1 s' OR backend_start > now() - interval '5 s' AS unsettled,
        extract(epoch FROM backend_start)::bigint AS connected, extract(epoch FROM now())::bigint AS seen
      FROM pg_stat_replication WHERE state IN ('catchup', 'streaming') AND flush_lsn IS NOT NULL
      """;

  private static final String SLOTS =
      """
      SELECT *, restart_lsn IS NULL OR wal_status = 'lost' OR
        (pg_is_in_recovery() AND coalesce(xmin, catalog_xmin) IS NOT NULL) AS spoilt,
        pg_is_in_recovery() OR current_setting('sync_replication_slots', true) = 'on' AS synchronizes
      FROM pg_replication_slots WHERE slot_type = 'logical' OR starts_with(slot_name, 'upm_') ORDER BY slot_name
      """;

  private static final String CAPACITY =
      "SELECT name, setting, source FROM pg_settings WHERE name IN ('%s')"
          .formatted(String.join("', '", StandbyStart.CAPACITY.keySet()));

  private PostgresReader() {}

  static PostgresObservation observe(Nodes nodes, String preferredPrimary) {
    Credential credential = nodes.credential(PostgresReplicationSpec.MANAGEMENT);
    boolean primaryMissed =
        nodes.all().stream()
            .anyMatch(node -> node.fact(StandbyStart.PRIMARY_UNREACHABLE).isPresent());
    var refusals = new ConcurrentHashMap<String, LoginRefusal>();
    Set<String> armed = ConcurrentHashMap.newKeySet();
    var longWrites = new ConcurrentHashMap<String, LongWrite>();
    var shutdowns = new ConcurrentLinkedQueue<WalPosition>();
    var readings =
        nodes.readAll(
            READ_TIMEOUT,
            node -> {
              try (PostgresSession session =
                  connect(nodes, node, credential, connectTimeout(node, primaryMissed))) {
                // A server that accepts the login is up, so it gets the full timeout.
                session.within(SESSION_TIMEOUT);
                if (!node.managed()) {
                  checkMajorVersion(session);
                }
                // Proxies wait for the first observation of a primary, which its agent still takes
                // for a standby.
                boolean wasStandby =
                    node.health().filter(health -> health.role().equals("standby")).isPresent();
                PostgresState state =
                    read(session, wasStandby ? Detail.ALL : Detail.ALL_AFTER_CATCH_UP);
                if (state.is(ReceiverState.PRIMARY) && ArmedShutdown.isArmed(session)) {
                  armed.add(node.name());
                } else if (state.is(ReceiverState.PRIMARY)
                    && !node.name().equals(preferredPrimary)) {
                  LongWrite.find(session).ifPresent(write -> longWrites.put(node.name(), write));
                } else if (!state.is(ReceiverState.PRIMARY)
                    && !state.is(ReceiverState.STREAMING)
                    && ShutdownCheckpoint.endsWal(session, state.wal())) {
                  shutdowns.add(state.wal());
                }
                return state;
              } catch (SQLException e) {
                LoginRefusal.of(e).ifPresent(refusal -> refusals.put(node.name(), refusal));
                throw PluginException.retryable(PostgresFailure.message(e), null);
              }
            });
    return new PostgresObservation(
        nodes.now(),
        readings,
        names(nodes, Node::managed),
        names(nodes, node -> node.fact(StandbyStart.REWIND_INTERRUPTED).isPresent()),
        Map.copyOf(refusals),
        new ReplicationTrust(nodes.all()),
        ArchivedTimeline.reportedBy(nodes.all()),
        Set.copyOf(armed),
        Map.copyOf(longWrites),
        stoppedPrimaries(nodes),
        new UnreplicatedDataGuard.Observed(
            unloggedRowsReports(nodes), shutdowns.stream().max(WalPosition.ORDER)));
  }

  private static Map<String, UnloggedRowsWatch.Report> unloggedRowsReports(Nodes nodes) {
    var reports = new HashMap<String, UnloggedRowsWatch.Report>();
    for (Node node : nodes.all()) {
      node.health()
          .flatMap(UnloggedRowsWatch.Report::of)
          .ifPresent(report -> reports.put(node.name(), report));
    }
    return Map.copyOf(reports);
  }

  private static Map<String, StoppedPrimary> stoppedPrimaries(Nodes nodes) {
    var stopped = new HashMap<String, StoppedPrimary>();
    for (Node node : nodes.all()) {
      node.fact(HeldPrimaryStart.FACT)
          .flatMap(StoppedPrimary::parse)
          .ifPresent(primary -> stopped.put(node.name(), primary));
    }
    return Map.copyOf(stopped);
  }

  private static void checkMajorVersion(PostgresSession session) throws SQLException {
    int majorVersion = Integer.parseInt(session.value("SHOW server_version_num")) / 10_000;
    if (majorVersion < MIN_MAJOR_VERSION) {
      throw PluginException.user(
          "the server runs PostgreSQL %d, but %d or later is required"
              .formatted(majorVersion, MIN_MAJOR_VERSION));
    }
  }

  private static Duration connectTimeout(Node node, boolean primaryMissed) {
    Optional<Health> health = node.health().filter(Health::alive);
    if (primaryMissed
        && node.managed()
        && health.filter(reported -> reported.role().equals("standby")).isEmpty()) {
      return PRIMARY_MISSED_TIMEOUT;
    }
    return node.managed() && health.isEmpty() ? AGENT_SILENT_TIMEOUT : SESSION_TIMEOUT;
  }

  private static Set<String> names(Nodes nodes, Predicate<Node> condition) {
    return nodes.all().stream().filter(condition).map(Node::name).collect(Collectors.toSet());
  }

  static PostgresSession connect(Nodes nodes, Node node, Credential credential, Duration limit)
      throws SQLException {
    Endpoint endpoint = node.endpoint();
    return SqlSession.shared(
        nodes,
        node,
        PostgresSession.class,
        limit,
        all ->
            LOGIN.open(
                credential,
                all,
                (password, left) ->
                    RuntimeLogin.open(
                            nodes,
                            node,
                            new PostgresLogin(
                                    endpoint.host(), endpoint.port(), credential.user(), password)
                                .verifiedWith(ReportedCas.of(node)),
                            left)
                        .cachingPlans()));
  }

  /** How much of a server's state is read. */
  enum Detail {
    /** Without its standbys, its durability and its limits, which no step checks. */
    FOR_STEP,
    ALL,
    /** Also waits briefly for the standbys to receive what a primary has just written. */
    ALL_AFTER_CATCH_UP
  }

  static PostgresState read(PostgresSession session, Detail detail) throws SQLException {
    List<List<Map<String, String>>> results = session.rowsOfEach(ROLE, POSITIONS, WAL_FILES, SLOTS);
    Map<String, String> row = new HashMap<>();
    results.subList(0, 3).forEach(rows -> row.putAll(rows.getFirst()));
    if (!isTrue(row, "standby")) {
      // A primary still shows the positions of its recovery.
      row.putAll(Map.of("replayed", text(row, "flushed"), "received", ""));
    }
    long replayed = WalPosition.parseLsn(text(row, "replayed"));
    var wal =
        new WalPosition(
            Integer.parseInt(text(row, "timeline"), 16),
            WalPosition.parseHistory(text(row, "history")),
            Math.max(replayed, WalPosition.parseLsn(text(row, "received"))),
            replayed,
            WalPosition.segmentStart(
                "0".repeat(8) + text(row, "oldest"),
                Long.parseLong(text(row, "bytes_per_wal_segment"))),
            Integer.parseInt(text(row, "newest"), 16));
    return new PostgresState(
        text(row, "life"),
        text(row, "process"),
        text(row, "system_identifier"),
        Integer.parseInt(text(row, "major")),
        text(row, "restore"),
        Long.parseLong("0" + text(row, "epoch")),
        text(row, "standing"),
        wal,
        recoveryState(row),
        detail == Detail.FOR_STEP || isTrue(row, "standby")
            ? new PostgresState.Commits(
                text(row, "awaited"), /* unsafeSetting= */ "", Map.of(), Set.of(), Map.of())
            : commits(session, row, wal.end(), detail == Detail.ALL ? 1 : CATCH_UP_POLLS),
        physicalSlots(results.getLast()),
        results.getLast().stream().map(LogicalSlot::ifUsable).flatMap(Optional::stream).toList(),
        Integer.parseInt(text(row, "free")),
        detail == Detail.FOR_STEP
            ? new PostgresState.HotStandbyLimits(Map.of(), Set.of())
            : capacity(session));
  }

  private static PostgresState.Recovery recoveryState(Map<String, String> row) {
    String delayReason =
        isTrue(row, "paused")
            ? "its WAL replay is paused"
            : text(row, "delay").equals("0")
                ? ""
                : "it has a recovery_min_apply_delay, and delayed standbys are not supported";
    return new PostgresState.Recovery(
        receiverState(row),
        text(row, "upstream"),
        delayReason,
        isTrue(row, "paused") || isTrue(row, "conflict"),
        Long.parseLong(text(row, "replayed_at")));
  }

  private static Map<String, PostgresState.Slot> physicalSlots(List<Map<String, String>> rows) {
    var slots = new HashMap<String, PostgresState.Slot>();
    for (Map<String, String> slot : rows) {
      if (!text(slot, "slot_type").equals("physical")) {
        continue;
      }
      slots.put(
          text(slot, "slot_name"),
          new PostgresState.Slot(
              WalPosition.parseLsn(text(slot, "restart_lsn")),
              isTrue(slot, "active"),
              isTrue(slot, "spoilt")));
    }
    return slots;
  }

  /**
   * The WAL receiver starts only after the local WAL is replayed, so a received position marks the
   * end of the WAL.
   */
  private static ReceiverState receiverState(Map<String, String> row) {
    if (!isTrue(row, "standby")) {
      return ReceiverState.PRIMARY;
    }
    if (isTrue(row, "listens")) {
      return isTrue(row, "hears") ? ReceiverState.STREAMING : ReceiverState.SILENT;
    }
    return isTrue(row, "drained")
        ? ReceiverState.FULLY_REPLAYED
        : text(row, "received").isEmpty() ? ReceiverState.REPLAYING : ReceiverState.STOPPED;
  }

  private static PostgresState.Commits commits(
      PostgresSession session, Map<String, String> row, long written, int maxPolls)
      throws SQLException {
    var lags = new HashMap<String, Long>();
    var caughtUp = new HashSet<String>();
    var backlogs = new HashMap<String, PostgresState.Backlog>();
    for (int poll = 0;
        poll == 0 || (poll < maxPolls && (caughtUp.size() < lags.size() || !backlogs.isEmpty()));
        poll++) {
      session.pause(poll == 0 ? Duration.ZERO : CATCH_UP_PAUSE);
      backlogs.clear();
      for (Map<String, String> sender : session.rows(SENDERS)) {
        String name = text(sender, "application_name");
        if (name.startsWith("upm_")) {
          lags.put(name, Long.valueOf(text(sender, "lag")));
          if (WalPosition.parseLsn(text(sender, "flush_lsn")) >= written) {
            caughtUp.add(name);
          }
          if (isTrue(sender, "unsettled")
              && WalPosition.parseLsn(text(sender, "replay_lsn")) < written) {
            backlogs.put(
                name,
                new PostgresState.Backlog(
                    Long.parseLong(text(sender, "connected")),
                    Long.parseLong(text(sender, "seen"))));
          }
        }
      }
    }
    String unsafeSetting = session.value(DURABILITY);
    return new PostgresState.Commits(text(row, "awaited"), unsafeSetting, lags, caughtUp, backlogs);
  }

  private static PostgresState.HotStandbyLimits capacity(PostgresSession session)
      throws SQLException {
    var values = new HashMap<String, Integer>();
    var raised = new HashSet<String>();
    for (Map<String, String> setting : session.rowsSinceStart(CAPACITY)) {
      values.put(text(setting, "name"), Integer.valueOf(text(setting, "setting")));
      if (text(setting, "source").equals("command line")) {
        raised.add(text(setting, "name"));
      }
    }
    return new PostgresState.HotStandbyLimits(values, raised);
  }

  private static String text(Map<String, String> row, String column) {
    return Objects.requireNonNull(row.get(column), column);
  }

  private static boolean isTrue(Map<String, String> row, String column) {
    return text(row, column).equals("t");
  }
}
