package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisServerState.Volume;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the server with the most recent data when no in-sync replica is left, as after a restart of
 * all servers. The servers must have finished loading their data files. Has no side effects.
 */
final class MostAdvanced {
  private static final Comparator<ReachableServer> BY_OFFSET =
      Comparator.comparingLong((ReachableServer server) -> server.state().replication().offset())
          .thenComparing(server -> server.state().hasNonzeroPriority());

  /** The largest tolerated difference between the clocks of two nodes. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  private final RedisSituation situation;

  MostAdvanced(RedisSituation situation) {
    this.situation = situation;
  }

  /** Whether the server loaded an up-to-date AOF, and so has every write that it acknowledged. */
  static boolean hasCompleteAof(ReachableServer restarted) {
    RedisServerState state = restarted.state();
    return !state.isLoading()
        && state.files().hasAof()
        && (state.files().volume() == Volume.CURRENT
            || state.files().volume() == Volume.NEW && state.keys() > 0);
  }

  /**
   * Chooses the source after the previous one has restarted. An RDB snapshot contains a replication
   * offset, so snapshots can be compared. An AOF has no offset, but the source's AOF contains every
   * write that it acknowledged.
   */
  ReachableServer afterRestartOf(ReachableServer restarted) {
    RedisServerState state = restarted.state();
    if (state.keys() == 0 && state.files().volume() == Volume.NEW) {
      return amongReplicas(restarted);
    }
    if (hasCompleteAof(restarted)) {
      return restarted;
    }
    List<ReachableServer> sameReplicationId = withReplicationId(situation.facts().replicationId());
    // Its last snapshot may date from before it became the source.
    List<ReachableServer> comparable =
        sameReplicationId.isEmpty()
            ? withReplicationId(state.replication().id())
            : sameReplicationId;
    ReachableServer best =
        comparable.stream()
            .max(BY_OFFSET.thenComparing(server -> server.name().equals(restarted.name())))
            .orElse(restarted);
    return withNewerAof(best).orElse(best);
  }

  /**
   * Finds a server whose complete AOF is newer than the candidate's files by more than the clock
   * skew. It has the writes that arrived while the source's AOF was disabled.
   */
  private Optional<ReachableServer> withNewerAof(ReachableServer best) {
    Instant until = best.state().files().writtenAt();
    return until.equals(Instant.EPOCH)
        ? Optional.empty()
        : situation
            .where(server ->
                server.belongs()
                    && hasCompleteAof(server)
                    && server.state().keys() > 0
                    && server.state().files().writtenAt().isAfter(until.plus(MAX_CLOCK_SKEW)))
            .stream()
            .max(Comparator.comparing(server -> server.state().files().writtenAt()));
  }

  /** Chooses among the other servers, because the source lost its volume. */
  private ReachableServer amongReplicas(ReachableServer restarted) {
    return withReplicationId(situation.facts().replicationId()).stream()
        .filter(server -> server.state().keys() > 0)
        .max(BY_OFFSET)
        .or(() ->
            situation.where(server -> server.belongs() && server.state().keys() > 0).stream()
                .max(Comparator.comparingLong(server -> server.state().keys())))
        .orElse(restarted);
  }

  private List<ReachableServer> withReplicationId(String replicationId) {
    return situation.where(
        server -> server.belongs() && server.state().replication().id().equals(replicationId));
  }
}
