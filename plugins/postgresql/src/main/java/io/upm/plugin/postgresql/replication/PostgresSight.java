package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Lagging;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.Survey;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.PostgresState.Flow;
import io.upm.spi.topology.Memory;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The input of a decision: the spec, one observation of its servers, and the persisted state. Pure.
 */
final class PostgresSight
    extends Survey<PostgresReplicationSpec.Standby, PostgresState, PostgresSight.Seen> {

  /** Key of the fact with the system identifier of the set's data. */
  static final String SYSTEM = "system";

  /**
   * Key of the fact with the system identifier before an upgrade, or before the user chose other
   * data.
   */
  static final String FORMER_SYSTEM = "formerSystem";

  /** Key of the fact with the highest timeline that UPM has assigned. */
  static final String TIMELINE = "timeline";

  /**
   * Key of the fact with the highest timeline that was seen on a server, if UPM didn't assign it.
   */
  static final String HIGHEST_TIMELINE = "highestTimeline";

  /** A server whose state could be read. */
  record Seen(PostgresReplicationSpec.Standby member, PostgresState state)
      implements Respondent<PostgresReplicationSpec.Standby, PostgresState> {

    boolean isPrimary() {
      return state.is(Flow.WRITES);
    }

    /** Whether it still has every commit that it has acknowledged. */
    boolean isWhole() {
      return state.standing().equals(StandbyStart.whole(name()));
    }

    /**
     * Whether it never accepted a write. Any promotion, also a manual one, starts a second
     * timeline.
     */
    boolean isBlank() {
      return wasBlank() && !isPrimary() && wal().timeline() == 1;
    }

    boolean wasBlank() {
      return state.standing().equals(StandbyStart.BLANK);
    }

    /**
     * Whether its data didn't come from UPM's replication, but from a restore, for example. Such
     * data is never replaced automatically.
     */
    boolean isStranger() {
      return state.standing().isEmpty() || (wasBlank() && !isBlank());
    }

    WalTrail wal() {
      return state.wal();
    }
  }

  private final PostgresReplicationSpec spec;
  private final PostgresObservation seen;

  PostgresSight(PostgresReplicationSpec spec, PostgresObservation seen, Memory memory) {
    super(spec.members(), seen.servers(), seen.at(), memory, Seen::new);
    this.spec = spec;
    this.seen = seen;
  }

  PostgresReplicationSpec spec() {
    return spec;
  }

  PostgresObservation seen() {
    return seen;
  }

  PostgresSteps steps() {
    return new PostgresSteps(spec, memory().epoch());
  }

  String wished() {
    return spec.primary().name();
  }

  String source() {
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
    return Optional.ofNullable(seen.refusals().get(server)).filter(_ -> known(server).isEmpty());
  }

  /** Returns the end of a hint that refers to a server's log. */
  String logOf(String server) {
    return "read its log" + (seen.managed().contains(server) ? ": upm logs " + server : "");
  }

  /**
   * Returns the recorded primary, if it is writable and still has the data that was recorded for
   * it.
   */
  Optional<Seen> serving() {
    return known(source())
        .filter(Seen::isPrimary)
        .filter(one -> one.isWhole() || (isKin(one) && one.wal().timeline() == timeline()));
  }

  /** Whether the server has the set's system identifier, so that its data is a copy of any age. */
  boolean isKin(Seen server) {
    return memory().fact(SYSTEM).filter(server.state().system()::equals).isPresent();
  }

  boolean isManaged(Seen server) {
    return seen.managed().contains(server.name());
  }

  /** Whether the server's {@code primary_conninfo} points to the recorded primary. */
  boolean follows(Seen server) {
    return follows(server, source());
  }

  boolean follows(Seen server, String upstream) {
    return member(upstream)
        .map(source -> steps().upstream(server.name(), source))
        .filter(server.state().intake().upstream()::equals)
        .isPresent();
  }

  boolean streams(Seen server, Seen primary) {
    return server.belongs()
        && follows(server)
        && primary.state().commits().lags().containsKey(PostgresSteps.slot(server.name()));
  }

  boolean isCurrent(Seen server, Seen primary) {
    return streams(server, primary)
        && primary.state().commits().current().contains(PostgresSteps.slot(server.name()));
  }

  boolean wantsPromise() {
    return spec.isSynchronous() && members().stream().filter(Participant::belongs).count() > 1;
  }

  Optional<PostgresReplicationSpec.Promotion> demand() {
    return spec.promotion().filter(asked -> asked.epoch() == memory().epoch());
  }

  /**
   * Returns the persisted state with that server's data as the set's. If the data is from another
   * cluster, the recorded quorum is reset.
   */
  Memory withDataOf(Seen server) {
    if (isKin(server)) {
      return memory()
          .with(TIMELINE, Integer.toString(Math.max(timeline(), server.wal().timeline())));
    }
    return new CommitQuorum(Set.of(server.name()), 0)
        .into(memory().without(HIGHEST_TIMELINE))
        .with(
            Map.of(
                SYSTEM,
                server.state().system(),
                FORMER_SYSTEM,
                memory().fact(SYSTEM).orElse(""),
                TIMELINE,
                Integer.toString(server.wal().timeline())));
  }

  Lagging lagging() {
    var lags = new HashMap<String, Long>();
    serving()
        .ifPresent(primary ->
            where(one -> one.isWhole() && streams(one, primary))
                .forEach(one -> lags.put(one.name(), lag(one, primary))));
    return Lagging.of(spec.service().maxLagSeconds(), lags, memory());
  }

  /**
   * Returns the lag of a standby. The primary measures from when it sent the WAL, which is too low
   * for WAL that was written before the standby connected. In that case the age of the last
   * replayed commit is used.
   */
  static long lag(Seen server, Seen primary) {
    String name = PostgresSteps.slot(server.name());
    long measured = primary.state().commits().lags().getOrDefault(name, 0L);
    PostgresState.Backlog backlog = primary.state().commits().backlogs().get(name);
    long replayedAt = server.state().intake().replayedAt();
    return backlog != null
            && server.wal().replayed() < primary.wal().end()
            && replayedAt < backlog.connectedAt()
        ? Math.max(measured, backlog.seenAt() - replayedAt)
        : measured;
  }
}
