package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.ServerIdentity;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.engine.StoppedPrimary;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Step;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Builds the steps for {@link PostgresAct} and the calls to the agents, at one epoch. Has no side
 * effects.
 */
record PostgresSteps(PostgresReplicationSpec spec, long epoch) {

  static final ServerIdentity<PostgresState> IDENTITY =
      new ServerIdentity<>("life", PostgresState::runId, "the server was restarted");

  /** Two servers have the same value only if two names in the spec lead to one process. */
  static final ServerIdentity<PostgresState> PROCESS =
      new ServerIdentity<>(
          "process", state -> state.runId() + "/" + state.process(), "the server was restarted");

  static final String STOP_RECEIVING = "stop-receiving";
  static final String SHUT_DOWN = "shut-down";
  static final String PROMOTE = "promote";
  static final String FOLLOW = "follow";
  static final String SET_SYNCHRONOUS_STANDBYS = "await-standbys";
  static final String MARK_IN_SYNC = "count-as-witness";
  static final String FENCE_STALE_PRIMARY = "close";
  static final String RECONCILE_SLOTS = "keep-slots";
  static final String UNBLOCK_REPLAY = "unblock-replay";

  static final String EPOCH = "epoch";
  static final String NAMES = "names";
  static final String SYNCHRONOUS_STANDBYS = "awaited";
  static final String OBSERVED_COMMITS = "observedCommits";
  static final String TIMELINE = "timeline";
  static final String UPSTREAM = "upstream";
  static final String DROP = "drop";

  private static final int MAX_PLAIN_NAME_LENGTH = 50;

  /**
   * Returns the name of a server's slot on the other servers, which is also its application name.
   */
  static String slotName(String server) {
    String plain = server.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
    return plain.length() <= MAX_PLAIN_NAME_LENGTH && plain.replace('_', '-').equals(server)
        ? "upm_" + plain
        : "upm_%.50s_%08x".formatted(plain, server.hashCode());
  }

  /**
   * Returns a server's {@code primary_conninfo}. The password is in the password file, because the
   * server would log it.
   */
  String primaryConninfo(String server, Participant primary) {
    // A primary that shuts down waits for a hung standby until wal_sender_timeout has passed.
    return "host=%s port=%d user=%s dbname=postgres application_name=%s options=--wal_sender_timeout=10s"
        .formatted(
            primary.host(),
            primary.port(),
            Quoted.connection(spec.secret().replication()),
            slotName(server));
  }

  /**
   * Whether the step sets {@code synchronous_standby_names}, and the server's role or setting has
   * changed since the step was decided. The quorum changes within an epoch, so the epoch alone
   * would let a paused runtime restore an earlier, weaker setting.
   */
  static boolean isOutdated(Step step, PostgresState state) {
    String observed = step.arguments().get(OBSERVED_COMMITS);
    return observed != null && !observed.equals(describeCommits(state));
  }

  /**
   * A detached in-sync standby that blocks all commits can get its settings while it is being
   * promoted.
   */
  static boolean canPromoteBeforeSettings(Step step, PostgresState state) {
    return !state.is(PostgresState.ReceiverState.PRIMARY)
        && state.epoch() == Long.parseLong(step.argument(EPOCH)) - 1
        && state.recovery().primaryConninfo().isEmpty()
        && state.dataMarker().equals(StandbyStart.inSyncMarker(step.node()))
        && state.commits().synchronousStandbyNames().equals(CommitQuorum.BLOCK_ALL_COMMITS);
  }

  private static String describeCommits(PostgresState state) {
    String role = state.is(PostgresState.ReceiverState.PRIMARY) ? "primary" : "standby";
    return role + ":" + state.commits().synchronousStandbyNames();
  }

  Decision stopReceiving(List<ReachableServer> servers, String reason) {
    return step(
        STOP_RECEIVING, servers.getFirst(), Map.of(NAMES, Respondent.names(servers, ",")), reason);
  }

  /** Triggers a prepared shutdown, and detaches each of these standbys once it has the last WAL. */
  Decision shutDown(ReachableServer primary, List<ReachableServer> standbys) {
    return step(
        SHUT_DOWN,
        primary,
        Map.of(NAMES, Respondent.names(standbys, ",")),
        "the primary is prepared, and sends its last WAL to the standbys");
  }

  Decision promote(
      ReachableServer server,
      int timeline,
      String synchronousStandbys,
      List<ReachableServer> followers) {
    var arguments =
        Map.of(
            TIMELINE,
            Integer.toString(timeline),
            SYNCHRONOUS_STANDBYS,
            synchronousStandbys,
            OBSERVED_COMMITS,
            describeCommits(server.state()),
            NAMES,
            Respondent.names(followers, ","));
    return step(
        PROMOTE,
        server,
        arguments,
        "the server is being promoted to primary on timeline " + timeline);
  }

  Decision follow(ReachableServer server, String primary) {
    return step(
        FOLLOW, server, Map.of(UPSTREAM, primary), "the standby must stream from " + primary);
  }

  Decision setSynchronousStandbys(ReachableServer primary, String setting) {
    return step(
        SET_SYNCHRONOUS_STANDBYS,
        primary,
        Map.of(SYNCHRONOUS_STANDBYS, setting, OBSERVED_COMMITS, describeCommits(primary.state())),
        "commits must wait for " + (setting.isEmpty() ? "no standby" : setting));
  }

  Decision markInSync(ReachableServer server) {
    return step(
        MARK_IN_SYNC, server, Map.of(), "the standby has caught up and now counts as in sync");
  }

  Decision unblockReplay(ReachableServer server) {
    return step(
        UNBLOCK_REPLAY,
        server,
        Map.of(),
        "writes are waiting for its WAL replay, which is paused or blocked by a query");
  }

  Decision fenceStalePrimary(ReachableServer server) {
    return step(
        FENCE_STALE_PRIMARY,
        server,
        Map.of(),
        "the server is writable but is not the primary, so it must be fenced");
  }

  /**
   * Creates, advances and drops replication slots.
   *
   * @param restartPositions the slots that must exist, each with the oldest position that it must
   *     retain
   */
  Decision reconcileSlots(
      ReachableServer server, Map<String, Long> restartPositions, List<String> dropped) {
    var arguments =
        new HashMap<>(
            Map.of(
                NAMES,
                String.join(",", restartPositions.keySet()),
                DROP,
                String.join(",", dropped)));
    restartPositions.forEach(
        (slot, position) -> arguments.put(slot, WalPosition.formatLsn(position)));
    return step(
        RECONCILE_SLOTS,
        server,
        arguments,
        "its replication slots must retain exactly the WAL that the other servers need");
  }

  /**
   * Restarts a server as a standby. A primary only prepares that, and waits for {@link #shutDown}.
   *
   * @param lowerSettings whether it also applies the lowered settings of its configuration
   */
  Call restartAsStandby(ReachableServer server, boolean lowerSettings, String reason) {
    return new Call(
        server.name(),
        RestartAsStandby.NAME,
        Map.of(
            "lower",
            Boolean.toString(lowerSettings),
            "armed",
            Boolean.toString(server.isPrimary())),
        "restart-" + server.state().runId(),
        reason);
  }

  Call startAsPrimary(String server, StoppedPrimary position, Instant until) {
    return new Call(
        server,
        ReleaseStart.NAME,
        Map.of(
            "position", position.toString(), "primaryUntil", Long.toString(until.getEpochSecond())),
        "resume",
        "the server is still the primary, so it keeps its unlogged tables");
  }

  Call startAsStandby(String server, StoppedPrimary position) {
    return new Call(
        server,
        ReleaseStart.NAME,
        Map.of("position", position.toString()),
        "standby-" + position.checkpoint(),
        "the server can't resume as the primary, so it must start as a standby");
  }

  /**
   * Re-clones a server from the primary.
   *
   * @param attemptId the call runs once for each value
   */
  Call reclone(
      String server,
      String attemptId,
      ReachableServer primary,
      CloneStandby.OldDataPolicy oldData,
      String reason) {
    var parameters =
        Map.of(
            ActionDescriptor.DONOR,
            primary.name(),
            ActionDescriptor.OVERWRITE,
            "true",
            "host",
            primary.member().host(),
            "port",
            Integer.toString(primary.member().port()),
            "former",
            oldData.parameterValue(),
            EPOCH,
            Long.toString(epoch));
    return new Call(
        server,
        ActionDescriptor.CLONE,
        parameters,
        oldData.parameterValue() + "-" + attemptId,
        reason);
  }

  private Decision step(
      String kind, ReachableServer server, Map<String, String> arguments, String reason) {
    var all = new HashMap<>(arguments);
    all.put(EPOCH, Long.toString(epoch));
    return new Perform(IDENTITY.step(kind, server, all, reason));
  }
}
