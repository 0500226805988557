package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Lagging;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.Survey;
import io.upm.plugin.postgresql.client.VerifiedConninfo;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.PostgresState.ReceiverState;
import io.upm.spi.topology.Memory;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The input of a decision: the spec, one observation of its servers, and the persisted state. Has
 * no side effects.
 */
final class PostgresSituation
    extends Survey<
        PostgresReplicationSpec.Standby, PostgresState, PostgresSituation.ReachableServer> {

  /** Key of the fact with the system identifier of the set's data. */
  static final String SYSTEM_ID = "system";

  /**
   * Key of the fact with the system identifier before an upgrade, or before the user chose other
   * data.
   */
  static final String PREVIOUS_SYSTEM_ID = "formerSystem";

  /** Key of the fact with the highest timeline that UPM has assigned. */
  static final String TIMELINE = "timeline";

  /**
   * Key of the fact with the highest timeline that was seen on a server, if UPM didn't assign it.
   */
  static final String HIGHEST_TIMELINE = "highestTimeline";

  /**
   * Key of a fact that is present from the end of following another cluster until the first
   * election.
   */
  static final String WAS_STANDBY = "wasStandby";

  /** A server whose state could be read. */
  record ReachableServer(PostgresReplicationSpec.Standby member, PostgresState state)
      implements Respondent<PostgresReplicationSpec.Standby, PostgresState> {

    boolean isPrimary() {
      return state.is(ReceiverState.PRIMARY);
    }

    /**
     * Whether it still has every commit that it has acknowledged itself. It may lag behind the
     * primary.
     */
    boolean isMarkedInSync() {
      return state.dataMarker().equals(StandbyStart.inSyncMarker(name()));
    }

    /**
     * Whether it never accepted a write. Any promotion, also a manual one, starts a second
     * timeline.
     */
    boolean isEmpty() {
      return isMarkedEmpty() && !isPrimary() && wal().timeline() == 1;
    }

    boolean isMarkedEmpty() {
      return StandbyStart.isEmptyMarker(state.dataMarker());
    }

    /**
     * Whether its data didn't come from UPM's replication, but from a restore, for example. Such
     * data is never replaced automatically.
     */
    boolean hasUserSuppliedData() {
      return state.dataMarker().isEmpty() || (isMarkedEmpty() && !isEmpty());
    }

    /** Whether a step of this epoch, or of a later one, has detached it from its primary. */
    boolean hasStoppedReceiving(long epoch) {
      return state.epoch() >= epoch && state.recovery().primaryConninfo().isEmpty();
    }

    WalPosition wal() {
      return state.wal();
    }
  }

  private final PostgresReplicationSpec spec;
  private final PostgresObservation observation;

  PostgresSituation(PostgresReplicationSpec spec, PostgresObservation observation, Memory memory) {
    super(spec.members(), observation.servers(), observation.at(), memory, ReachableServer::new);
    this.spec = spec;
    this.observation = observation;
  }

  PostgresReplicationSpec spec() {
    return spec;
  }

  PostgresObservation observation() {
    return observation;
  }

  PostgresSteps steps() {
    return new PostgresSteps(spec, memory().epoch());
  }

  String preferredPrimary() {
    return spec.primary().name();
  }

  String primaryName() {
    return memory().source().orElse("");
  }

  int timeline() {
    return memory().fact(TIMELINE).map(Integer::valueOf).orElse(0);
  }

  /** No promotion may use this timeline or a lower one, because the WAL archive may have them. */
  int highestTimeline() {
    return Math.max(timeline(), memory().fact(HIGHEST_TIMELINE).map(Integer::valueOf).orElse(0));
  }

  /**
   * Returns the error with which an unreadable server responded, or empty if it didn't respond at
   * all.
   */
  Optional<LoginRefusal> refusal(String server) {
    return Optional.ofNullable(observation.refusals().get(server))
        .filter(_ -> known(server).isEmpty());
  }

  /** Returns the end of a hint that refers to a server's log. */
  String logHint(String server) {
    return "read its log" + (observation.managed().contains(server) ? ": upm logs " + server : "");
  }

  /**
   * Returns the recorded primary, if it is writable and still has the data that was recorded for
   * it.
   */
  Optional<ReachableServer> writablePrimary() {
    return known(primaryName())
        .filter(ReachableServer::isPrimary)
        .filter(server ->
            server.isMarkedInSync()
                || (isSameCluster(server) && server.wal().timeline() == timeline()));
  }

  /** Whether the server has the set's system identifier, so that its data is a copy of any age. */
  boolean isSameCluster(ReachableServer server) {
    return memory().fact(SYSTEM_ID).filter(server.state().systemId()::equals).isPresent();
  }

  boolean isManaged(ReachableServer server) {
    return observation.managed().contains(server.name());
  }

  /** Whether the server's {@code primary_conninfo} points to the recorded primary. */
  boolean isConfiguredToFollow(ReachableServer server) {
    return isConfiguredToFollow(server, primaryName());
  }

  boolean isConfiguredToFollow(ReachableServer server, String upstream) {
    return member(upstream)
        .map(upstreamMember -> steps().primaryConninfo(server.name(), upstreamMember))
        .filter(VerifiedConninfo.removeFrom(server.state().recovery().primaryConninfo())::equals)
        .isPresent();
  }

  boolean isStreaming(ReachableServer server, ReachableServer primary) {
    return server.belongs()
        && isConfiguredToFollow(server)
        && primary.state().commits().lags().containsKey(PostgresSteps.slotName(server.name()));
  }

  boolean isCaughtUp(ReachableServer server, ReachableServer primary) {
    return isStreaming(server, primary)
        && primary.state().commits().caughtUp().contains(PostgresSteps.slotName(server.name()));
  }

  boolean needsSynchronousQuorum() {
    return spec.isSynchronous() && members().stream().filter(Participant::belongs).count() > 1;
  }

  Optional<PostgresReplicationSpec.Promotion> promotionRequest() {
    return spec.promotion().filter(request -> request.epoch() == memory().epoch());
  }

  /**
   * Returns the persisted state with that server's data as the set's. If the data is from another
   * cluster, the recorded quorum is reset.
   */
  Memory memoryWithIdentityOf(ReachableServer server) {
    if (isSameCluster(server)) {
      return memory()
          .with(TIMELINE, Integer.toString(Math.max(timeline(), server.wal().timeline())));
    }
    return new CommitQuorum(Set.of(server.name()), 0)
        .writeTo(memory().without(HIGHEST_TIMELINE))
        .with(
            Map.of(
                SYSTEM_ID,
                server.state().systemId(),
                PREVIOUS_SYSTEM_ID,
                memory().fact(SYSTEM_ID).orElse(""),
                TIMELINE,
                Integer.toString(server.wal().timeline())));
  }

  Lagging lagging() {
    var lags = new HashMap<String, Long>();
    writablePrimary()
        .ifPresent(primary ->
            where(server -> server.isMarkedInSync() && isStreaming(server, primary))
                .forEach(server -> lags.put(server.name(), lagSeconds(server, primary))));
    return Lagging.of(spec.service().maxLagSeconds(), lags, memory());
  }

  /**
   * Returns the lag of a standby. The primary measures from when it sent the WAL, which is too low
   * for WAL that was written before the standby connected. In that case the age of the last
   * replayed commit is used.
   */
  static long lagSeconds(ReachableServer server, ReachableServer primary) {
    String name = PostgresSteps.slotName(server.name());
    long measured = primary.state().commits().lags().getOrDefault(name, 0L);
    PostgresState.Backlog backlog = primary.state().commits().backlogs().get(name);
    long replayedAt = server.state().recovery().replayedAt();
    return backlog != null
            && server.wal().replayed() < primary.wal().end()
            && replayedAt < backlog.connectedAt()
        ? Math.max(measured, backlog.seenAt() - replayedAt)
        : measured;
  }

  /** See {@link PostgresObservation#archivedTimeline}. */
  OptionalInt archivedTimeline() {
    return observation.archivedTimeline();
  }
}
