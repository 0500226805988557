package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.postgresql.archive.TimelineHistory;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.VerifiedConninfo;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.PostgresState.ReceiverState;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Step;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/**
 * Performs one step on the servers. All settings go into {@code postgresql.auto.conf}, so they
 * survive a restart. The step's epoch is stored with them, so a runtime that was paused can't undo
 * what its successor did.
 */
final class PostgresAct extends GuardedStep<PostgresSession, PostgresState> {

  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(8);
  private static final Duration PER_SERVER_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  /** How often a step polls for its effect. After that, the next observation shows the outcome. */
  private static final int SHORT_WAIT_POLLS = 100;

  private static final int LONG_WAIT_POLLS = 600;

  private static final String PRIMARY_CONNINFO = "primary_conninfo";
  private static final String PRIMARY_SLOT_NAME = "primary_slot_name";
  private static final String SYNCHRONOUS_STANDBY_NAMES = "synchronous_standby_names";

  /**
   * Allows one step at a time on a server. The session of a paused runtime times out, which
   * releases the lock.
   */
  private static final String LOCK =
      "SELECT set_config('idle_session_timeout', '3s', false), pg_advisory_lock(7696493, 1)";

  /**
   * Selects an old primary's failover slots, whose consumers have moved to the new primary. While a
   * standby has such a slot, it synchronizes none from its primary, and makes the primary retain
   * dead rows. These columns don't exist before PostgreSQL 17.
   */
  private static final String STALE_FAILOVER_SLOTS =
      " FROM pg_get_replication_slots() s WHERE to_jsonb(s) @> '{\"failover\": true, \"synced\": false}'";

  /**
   * Replay may wait for a query without limit (max_standby_streaming_delay). The server doesn't
   * report which query it is, so all sessions in a transaction are terminated, except UPM's short
   * ones.
   */
  private static final String TERMINATE_CONFLICTING =
      """
      SELECT pg_terminate_backend(pid) FROM pg_stat_activity
      WHERE backend_type = 'client backend' AND state IS DISTINCT FROM 'idle' AND pid <> pg_backend_pid()
        AND (application_name <> '%s' OR xact_start < now() - interval '2 s') AND %s
      """
          .formatted(PostgresSession.APPLICATION, StandbyStart.REPLAY_CONFLICT);

  private static final String REPLAY_CAUGHT_UP =
      """
      SELECT NOT %s AND EXISTS (SELECT FROM pg_stat_activity
        WHERE backend_type = 'walreceiver' OR wait_event = 'RecoveryRetrieveRetryInterval')
      """
          .formatted(StandbyStart.REPLAY_CONFLICT);

  private static final int POLLS_PER_CONFLICT_CHECK = 10;

  private final PostgresReplicationSpec spec;
  private final long epoch;

  PostgresAct(Step step, PostgresReplicationSpec spec, Nodes nodes) {
    super(nodes, step, PostgresSteps.IDENTITY, STEP_TIMEOUT);
    this.spec = spec;
    this.epoch = Long.parseLong(step.argument(PostgresSteps.EPOCH));
  }

  @Override
  protected PostgresSession connect(Node node) throws SQLException {
    return PostgresReader.connect(
        nodes, node, nodes.credential(PostgresReplicationSpec.MANAGEMENT), STEP_TIMEOUT);
  }

  @Override
  protected PostgresState read(PostgresSession session) throws SQLException {
    session.run(LOCK);
    PostgresState state = PostgresReader.read(session, PostgresReader.Detail.FOR_STEP);
    if (state.epoch() > epoch) {
      throw changed("the server is already at epoch " + state.epoch());
    }
    return state;
  }

  @Override
  protected Optional<String> explain(Exception failure) {
    return failure instanceof SQLException sql
        ? Optional.of(PostgresFailure.message(sql))
        : Optional.empty();
  }

  void run() {
    switch (step.kind()) {
      case PostgresSteps.STOP_RECEIVING ->
          onEach(names(PostgresSteps.NAMES), PER_SERVER_TIMEOUT, this::stopWalReceiver);
      case PostgresSteps.SHUT_DOWN -> shutDown();
      case PostgresSteps.PROMOTE -> promote();
      case PostgresSteps.FOLLOW ->
          alter((session, state) ->
              followPrimary(session, state, step.node(), step.argument(PostgresSteps.UPSTREAM)));
      case PostgresSteps.SET_SYNCHRONOUS_STANDBYS -> alter(this::setSynchronousStandbys);
      case PostgresSteps.MARK_IN_SYNC ->
          alter((session, _) ->
              alterSystem(session, Map.of(StandbyStart.DATA_MARKER, inSyncMarker())));
      case PostgresSteps.FENCE_STALE_PRIMARY -> fenceStalePrimary();
      case PostgresSteps.RECONCILE_SLOTS -> alter(this::reconcileSlots);
      case PostgresSteps.UNBLOCK_REPLAY -> alter(this::unblockReplay);
      default -> throw noSuchStep();
    }
  }

  private void setSynchronousStandbys(PostgresSession session, PostgresState state)
      throws SQLException {
    refuseIfOutdated(state);
    alterSystem(
        session,
        Map.of(
            SYNCHRONOUS_STANDBY_NAMES,
            step.argument(PostgresSteps.SYNCHRONOUS_STANDBYS),
            StandbyStart.DATA_MARKER,
            inSyncMarker()));
  }

  private void refuseIfOutdated(PostgresState state) {
    if (PostgresSteps.isOutdated(step, state)) {
      throw changed("its role or its synchronous_standby_names has changed");
    }
  }

  private void unblockReplay(PostgresSession session, PostgresState state) throws SQLException {
    if (state.is(ReceiverState.PRIMARY)) {
      throw changed(step.node() + " is a primary");
    }
    session.run("SELECT pg_wal_replay_resume() WHERE pg_is_wal_replay_paused()");
    awaitReplay(session, SHORT_WAIT_POLLS, REPLAY_CAUGHT_UP);
  }

  /** Waits for a condition that needs replay, and ends what blocks it. */
  private static boolean awaitReplay(PostgresSession session, int maxPolls, String condition)
      throws SQLException {
    for (int poll = 0; poll < maxPolls; poll += POLLS_PER_CONFLICT_CHECK) {
      if (pollUntil(session, POLLS_PER_CONFLICT_CHECK, condition)) {
        return true;
      }
      WalSummarizer.wakeForPromotion(session);
      session.run(TERMINATE_CONFLICTING);
    }
    return false;
  }

  /** A standby that isn't detached here gets a step of its own later. */
  private void shutDown() {
    alter((session, _) -> {
      if (!ArmedShutdown.trigger(session)) {
        throw changed("its agent has not begun the shutdown");
      }
    });
    tryEach(
        names(PostgresSteps.NAMES),
        PER_SERVER_TIMEOUT,
        session -> {
          read(session);
          // Every election detaches the standbys, so this is right whenever it is reloaded.
          String inEffect = writeSettings(session, Map.of(PRIMARY_CONNINFO, ""));
          if (pollUntil(session, SHORT_WAIT_POLLS, LastWal.IS_RECEIVED)) {
            reload(session, inEffect);
            awaitNoReceiver(session);
          }
        });
  }

  private void stopWalReceiver(PostgresSession session) throws SQLException {
    read(session);
    alterSystem(session, Map.of(PRIMARY_CONNINFO, ""));
    awaitNoReceiver(session);
  }

  private static void awaitNoReceiver(PostgresSession session) throws SQLException {
    pollUntil(
        session,
        SHORT_WAIT_POLLS,
        "SELECT NOT EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'walreceiver')");
  }

  /**
   * Makes a standby stream from the primary. In mode rpl_sync it also blocks commits, so that the
   * standby acknowledges none if it is promoted manually.
   */
  private void followPrimary(
      PostgresSession session, PostgresState state, String name, String primary)
      throws SQLException {
    if (state.is(ReceiverState.PRIMARY)) {
      throw changed(name + " is a primary");
    }
    if (session.value("SELECT current_setting('sync_replication_slots', true)").equals("on")) {
      session.run(
          "SELECT pg_terminate_backend(active_pid, 1000)" + STALE_FAILOVER_SLOTS + " AND active");
      session.run("SELECT pg_drop_replication_slot(slot_name)" + STALE_FAILOVER_SLOTS);
    }
    Participant primaryMember =
        spec.members().stream()
            .filter(member -> member.name().equals(primary))
            .findFirst()
            .orElseThrow();
    alterSystem(
        session,
        Map.of(
            PRIMARY_CONNINFO,
            new PostgresSteps(spec, epoch).primaryConninfo(name, primaryMember)
                + VerifiedConninfo.options(new ReplicationTrust(nodes.all()).caFile(name, primary)),
            PRIMARY_SLOT_NAME,
            PostgresSteps.slotName(name),
            SYNCHRONOUS_STANDBY_NAMES,
            spec.isSynchronous() ? CommitQuorum.BLOCK_ALL_COMMITS : ""));
  }

  /**
   * Promotes the server and redirects its followers in parallel, because its first commit waits for
   * one of them. A follower that can't be redirected gets a step of its own later.
   */
  private void promote() {
    List<String> followers = names(PostgresSteps.NAMES);
    try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
      executor.execute(() -> redirectFollowers(followers));
      promoteServer(followers);
    }
  }

  private void promoteServer(List<String> followers) {
    alter((session, state) -> {
      refuseIfOutdated(state);
      Map<String, String> settings =
          Map.of(
              PRIMARY_CONNINFO,
              "",
              SYNCHRONOUS_STANDBY_NAMES,
              step.argument(PostgresSteps.SYNCHRONOUS_STANDBYS),
              StandbyStart.DATA_MARKER,
              inSyncMarker());
      boolean promotesFirst = PostgresSteps.canPromoteBeforeSettings(step, state);
      if (!promotesFirst) {
        alterSystem(session, settings);
      }
      for (String follower : followers) {
        createSlot(session, state, PostgresSteps.slotName(follower));
      }
      if (state.is(ReceiverState.PRIMARY)) {
        return;
      }
      skipTimelines(
          session,
          state.wal().timeline() + 1,
          Integer.parseInt(step.argument(PostgresSteps.TIMELINE)));
      session.run("SELECT pg_promote(false)");
      if (promotesFirst) {
        alterSystem(session, settings);
      }
      if (awaitReplay(session, LONG_WAIT_POLLS, "SELECT NOT pg_is_in_recovery()")) {
        nodes.reportWritable(step.node());
      }
    });
  }

  private void redirectFollowers(List<String> followers) {
    tryEachNode(
        followers,
        PER_SERVER_TIMEOUT,
        (session, node) -> {
          followPrimary(session, read(session), node.name(), step.node());
          // A standby connects to the new primary only after it has replayed its local WAL.
          if (!step.argument(PostgresSteps.SYNCHRONOUS_STANDBYS).isEmpty()) {
            session.run(TERMINATE_CONFLICTING);
          }
        });
  }

  /**
   * Writes placeholder history files, because a promoted server takes the first timeline that has
   * no history file.
   */
  private static void skipTimelines(PostgresSession session, int first, int chosen)
      throws SQLException {
    for (int timeline = first; timeline < chosen; timeline++) {
      String file =
          session.value("SHOW data_directory") + "/pg_wal/%08X.history".formatted(timeline);
      if (session
          .value("SELECT (pg_stat_file(%s, true)).size".formatted(Quoted.literal(file)))
          .isEmpty()) {
        session.run(
            "COPY (SELECT %s) TO %s"
                .formatted(Quoted.literal(TimelineHistory.SKIPPED_TIMELINE), Quoted.literal(file)));
      }
    }
  }

  /**
   * Blocks commits on a stale primary and kills it. The checkpoint of a clean shutdown would remove
   * WAL that pg_rewind needs.
   */
  private void fenceStalePrimary() {
    alter((session, _) -> {
      alterSystem(session, Map.of(SYNCHRONOUS_STANDBY_NAMES, CommitQuorum.BLOCK_ALL_COMMITS));
      session.run(
          "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type IN ('client backend', 'walsender') AND pid <> pg_backend_pid()");
    });
    if (nodes.find(step.node()).filter(Node::managed).isPresent()) {
      nodes.killEngine(step.node(), step.reason());
    }
  }

  private void reconcileSlots(PostgresSession session, PostgresState state) throws SQLException {
    for (String slot : names(PostgresSteps.DROP)) {
      session.run(
          "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = ?",
          slot);
    }
    for (String slot : names(PostgresSteps.NAMES)) {
      createSlot(session, state, slot);
      session.run(
          "SELECT pg_replication_slot_advance(slot_name, ?::pg_lsn) FROM pg_replication_slots WHERE slot_name = ? AND restart_lsn < ?::pg_lsn",
          step.argument(slot),
          slot,
          step.argument(slot));
    }
  }

  /** Does nothing if all slots are in use: that must not prevent a promotion. */
  private static void createSlot(PostgresSession session, PostgresState state, String slot)
      throws SQLException {
    if (!state.slots().containsKey(slot)) {
      session.run(
          "SELECT pg_create_physical_replication_slot(?, true)"
              + " WHERE (SELECT count(*) FROM pg_replication_slots) < current_setting('max_replication_slots')::int",
          slot);
    }
  }

  /** Applies the settings and the epoch, and returns when they are in effect. */
  private void alterSystem(PostgresSession session, Map<String, String> settings)
      throws SQLException {
    reload(session, writeSettings(session, settings));
  }

  /** Writes the settings that differ, and returns a query for whether all are in effect. */
  private String writeSettings(PostgresSession session, Map<String, String> settings)
      throws SQLException {
    var all = new LinkedHashMap<>(Map.of(StandbyStart.EPOCH, Long.toString(epoch)));
    all.putAll(settings);
    var checks = new LinkedHashMap<String, String>();
    all.forEach((name, value) ->
        checks.put(
            name, "current_setting('%s', true) = %s".formatted(name, Quoted.literal(value))));
    String comparisons =
        checks.entrySet().stream()
            .map(check -> "%s AS \"%s\"".formatted(check.getValue(), check.getKey()))
            .collect(Collectors.joining(", ", "SELECT ", ""));
    Map<String, String> equal = session.row(comparisons).orElseThrow();
    for (Map.Entry<String, String> setting : all.entrySet()) {
      if ("".equals(equal.get(setting.getKey()))) {
        // Before PostgreSQL 17, ALTER SYSTEM accepts only custom settings that the session knows.
        session.run("RESET " + setting.getKey());
      }
      if (!"t".equals(equal.get(setting.getKey()))) {
        session.run(
            "ALTER SYSTEM SET %s = %s"
                .formatted(setting.getKey(), Quoted.literal(setting.getValue())));
      }
    }
    return "SELECT " + String.join(" AND ", checks.values());
  }

  private static void reload(PostgresSession session, String inEffect) throws SQLException {
    session.run("SELECT pg_reload_conf()");
    if (!pollUntil(session, LONG_WAIT_POLLS, inEffect)) {
      throw new SQLException(
          "the server did not apply its new settings. Check its log for configuration" + " errors");
    }
  }

  private static boolean pollUntil(PostgresSession session, int maxPolls, String condition)
      throws SQLException {
    for (int poll = 0; poll < maxPolls; poll++) {
      if (session.value(condition).equals("t")) {
        return true;
      }
      // Most effects take less than the interval.
      session.pause(poll < 3 ? POLL_INTERVAL.dividedBy(3) : POLL_INTERVAL);
    }
    return false;
  }

  private String inSyncMarker() {
    return StandbyStart.inSyncMarker(step.node());
  }
}
