package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisServerState.Files;
import io.upm.plugin.redis.replication.RedisServerState.MinReplicas;
import io.upm.plugin.redis.replication.RedisServerState.ReplicationPosition;
import io.upm.plugin.redis.replication.RedisServerState.Volume;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import io.upm.testkit.simulation.Decider;
import java.util.HashMap;
import java.util.HashSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Deliberate bugs in the decision logic. Each wraps the real logic. */
enum RedisMutant {
  /** Assumes that a server that doesn't answer has exited. */
  TAKES_UNKNOWN_FOR_ENDED {
    @Override
    RedisObservation see(RedisObservation observed, Memory memory) {
      var ended = new HashSet<>(observed.ended());
      observed
          .servers()
          .forEach((name, reading) -> {
            if (!reading.known()) {
              ended.add(name);
            }
          });
      return new RedisObservation(observed.at(), observed.servers(), ended);
    }
  },

  /** Assumes that the first server has all data, whatever its offset is. */
  IGNORES_OFFSETS {
    @Override
    RedisObservation see(RedisObservation observed, Memory memory) {
      return with(
          observed,
          state ->
              new ReplicationPosition(
                  state.replication().id(), state.replication().previousId(), Long.MAX_VALUE));
    }
  },

  /** Changes the source without incrementing the epoch. */
  FORGETS_THE_EPOCH {
    @Override
    Decision say(Decision decision) {
      return decision instanceof Remember remember
          ? new Remember(
              new Memory(
                  1,
                  remember.memory().source(),
                  remember.memory().intent(),
                  remember.memory().facts()),
              remember.reason())
          : decision;
    }
  },

  /** Leaves the old source writable. */
  LEAVES_RIVALS_OPEN {
    @Override
    Decision say(Decision decision) {
      return decision instanceof Perform(Step step) && step.kind().equals(RedisSteps.MAKE_READ_ONLY)
          ? new Decision.Nothing()
          : decision;
    }
  },

  /** Compares offsets across different replication IDs. */
  IGNORES_HISTORIES {
    @Override
    RedisObservation see(RedisObservation observed, Memory memory) {
      String history = memory.facts().getOrDefault("history", "");
      return with(
          observed, state -> new ReplicationPosition(history, "", state.replication().offset()));
    }
  },

  /** Treats the keys that a server has loaded so far as all of its data. */
  TAKES_LOADING_FOR_LOADED {
    @Override
    RedisObservation see(RedisObservation observed, Memory memory) {
      return changed(observed, state -> in(state.replication(), read(state), state));
    }

    private static Files read(RedisServerState state) {
      Volume volume = state.keys() == 0 ? Volume.NEW : Volume.CURRENT;
      return new Files(false, state.files().hasAof(), volume);
    }
  },

  /** Treats the source's files as complete, even if they are an old snapshot. */
  TRUSTS_EVERY_SOURCE {
    @Override
    RedisObservation see(RedisObservation observed, Memory memory) {
      return changed(observed, state -> trusted(state, true));
    }
  },

  /** Treats an AOF as complete, even if it had been disabled. */
  TRUSTS_OUTDATED_FILES {
    @Override
    RedisObservation see(RedisObservation observed, Memory memory) {
      return changed(observed, state -> trusted(state, state.files().hasAof()));
    }
  },

  /** Assumes that a source with min-replicas-max-lag 0 stops writing without replicas. */
  IGNORES_THE_LAG {
    @Override
    RedisObservation see(RedisObservation observed, Memory memory) {
      return changed(
          observed,
          state ->
              state.minReplicas().lag() == 0
                  ? with(state, new MinReplicas(SimulatedMinReplicas.BY_HAND, FencingDelay.MAX_LAG))
                  : state);
    }
  };

  RedisObservation see(RedisObservation observed, Memory memory) {
    return observed;
  }

  Decision say(Decision decision) {
    return decision;
  }

  Decider<RedisReplicationSpec, RedisObservation> of(
      Decider<RedisReplicationSpec, RedisObservation> real) {
    return (spec, observed, memory) -> say(real.decide(spec, see(observed, memory), memory));
  }

  private static RedisObservation with(
      RedisObservation observed, Function<RedisServerState, ReplicationPosition> history) {
    return changed(observed, state -> in(history.apply(state), state.files(), state));
  }

  private static RedisObservation changed(
      RedisObservation observed, UnaryOperator<RedisServerState> change) {
    var servers = new HashMap<>(observed.servers());
    servers.replaceAll((name, reading) ->
        reading
            .value()
            .map(state -> Reading.of(change.apply(state), observed.at()))
            .orElse(reading));
    return observed.with(observed.at(), servers);
  }

  private static RedisServerState trusted(RedisServerState state, boolean appends) {
    Volume volume = state.files().volume();
    return in(
        state.replication(),
        new Files(state.isLoading(), appends, volume == Volume.STALE ? Volume.CURRENT : volume),
        state);
  }

  private static RedisServerState in(
      ReplicationPosition history, Files files, RedisServerState state) {
    return copy(state, history, files, state.minReplicas());
  }

  private static RedisServerState with(RedisServerState state, MinReplicas need) {
    return copy(state, state.replication(), state.files(), need);
  }

  private static RedisServerState copy(
      RedisServerState state, ReplicationPosition history, Files files, MinReplicas need) {
    return new RedisServerState(
        state.runId(),
        state.version(),
        state.upstream(),
        state.missedPings(),
        state.syncing(),
        history,
        state.keys(),
        files,
        need,
        state.connectedReplicas(),
        state.priority(),
        state.tls(),
        state.hold());
  }
}
