package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisServerState.Volume;
import io.upm.plugin.redis.replication.RedisSituation.Known;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the server with the most recent data when no in-sync replica is left, as after a restart of
 * all servers. The servers must have finished loading their data files. Has no side effects.
 */
final class Fullest {
  private static final Comparator<Known> BY_OFFSET =
      Comparator.comparingLong((Known one) -> one.state().history().offset())
          .thenComparing(one -> one.state().mayLead());

  /** The largest tolerated difference between the clocks of two nodes. */
  private static final Duration CLOCKS = Duration.ofMinutes(1);

  private final RedisSituation situation;

  Fullest(RedisSituation situation) {
    this.situation = situation;
  }

  /** Whether the server loaded an up-to-date AOF, and so has every write that it acknowledged. */
  static boolean isComplete(Known restarted) {
    RedisServerState state = restarted.state();
    return !state.isLoading()
        && state.files().appends()
        && (state.files().volume() == Volume.USED
            || state.files().volume() == Volume.NEW && state.keys() > 0);
  }

  /**
   * Chooses the source after the previous one has restarted. An RDB snapshot contains a replication
   * offset, so snapshots can be compared. An AOF has no offset, but the source's AOF contains every
   * write that it acknowledged.
   */
  Known after(Known restarted) {
    RedisServerState state = restarted.state();
    if (state.keys() == 0 && state.files().volume() == Volume.NEW) {
      return ofOthers(restarted);
    }
    if (isComplete(restarted)) {
      return restarted;
    }
    List<Known> same = within(situation.facts().history());
    // Its last snapshot may date from before it became the source.
    List<Known> comparable = same.isEmpty() ? within(state.history().id()) : same;
    Known most =
        comparable.stream()
            .max(BY_OFFSET.thenComparing(one -> one.name().equals(restarted.name())))
            .orElse(restarted);
    return later(most).orElse(most);
  }

  /**
   * Finds a server whose complete AOF is newer than the candidate's files by more than the clock
   * skew. It has the writes that arrived while the source's AOF was disabled.
   */
  private Optional<Known> later(Known most) {
    Instant until = most.state().files().until();
    return until.equals(Instant.EPOCH)
        ? Optional.empty()
        : situation
            .where(one ->
                one.belongs()
                    && isComplete(one)
                    && one.state().keys() > 0
                    && one.state().files().until().isAfter(until.plus(CLOCKS)))
            .stream()
            .max(Comparator.comparing(one -> one.state().files().until()));
  }

  /** Chooses among the other servers, because the source lost its volume. */
  private Known ofOthers(Known restarted) {
    return within(situation.facts().history()).stream()
        .filter(one -> one.state().keys() > 0)
        .max(BY_OFFSET)
        .or(() ->
            situation.where(one -> one.belongs() && one.state().keys() > 0).stream()
                .max(Comparator.comparingLong(one -> one.state().keys())))
        .orElse(restarted);
  }

  private List<Known> within(String history) {
    return situation.where(one -> one.belongs() && one.state().history().id().equals(history));
  }
}
