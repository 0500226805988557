package io.upm.plugin.mysql.simulation;

import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlObservation;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import io.upm.testkit.simulation.Decider;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Mistakes that one could make in the decision, made around the real one: in what it sees, recalls
 * or says.
 */
enum MysqlMutant {
  /**
   * The old source is believed to be fenced while its replicas still receive, and nobody looks
   * again.
   */
  DROPS_THE_FENCE {
    @Override
    MysqlObservation see(MysqlObservation observed, Memory memory) {
      return isFailover(memory)
          ? FalseObservations.with(
              observed,
              (name, state) -> FalseObservations.replicating(state, Receiver.NO, retrieved(state)))
          : observed;
    }
  },

  /** Whoever answers is enough. */
  COUNTS_NO_QUORUM {
    @Override
    Memory recall(MysqlObservation observed, Memory memory) {
      return isSourceUnknown(observed, memory)
          ? with(
              memory,
              "acknowledgers",
              observed.servers().entrySet().stream()
                  .filter(entry -> entry.getValue().known())
                  .map(Map.Entry::getKey)
                  .collect(Collectors.joining(",")))
          : memory;
    }
  },

  /** The one with the greatest text is taken to have everything. */
  COMPARES_BY_STRING {
    @Override
    MysqlObservation see(MysqlObservation observed, Memory memory) {
      Optional<MysqlServerState> greatest =
          observed.servers().values().stream()
              .flatMap(reading -> reading.value().stream())
              .filter(MysqlServerState::isReadOnly)
              .max(Comparator.comparing(state -> state.received().toString()));
      GtidSet all =
          observed.servers().values().stream()
              .flatMap(reading -> reading.value().stream())
              .map(MysqlServerState::received)
              .reduce(GtidSet.EMPTY, GtidSet::plus);
      return memory.intent().isPresent()
          ? FalseObservations.with(
              observed,
              (name, state) ->
                  greatest.filter(state::equals).isPresent() ? state.withExecuted(all) : state)
          : observed;
    }
  },

  /** Only what is applied is compared. */
  IGNORES_WHAT_IS_NOT_APPLIED {
    @Override
    MysqlObservation see(MysqlObservation observed, Memory memory) {
      return FalseObservations.with(
          observed,
          (name, state) ->
              FalseObservations.replicating(
                  state,
                  state.channel().map(Channel::receiver).orElse(Receiver.NO),
                  GtidSet.EMPTY));
    }
  },

  /** In a switchover, the old source is taken to be read-only. */
  PROMOTES_BEFORE_READ_ONLY {
    @Override
    MysqlObservation see(MysqlObservation observed, Memory memory) {
      return memory.intent().filter(intent -> intent.kind().equals("switchover")).isPresent()
          ? FalseObservations.with(observed, (name, state) -> FalseObservations.readOnly(state))
          : observed;
    }
  },

  /** A replica that started anew, without what it had received, is taken for a witness. */
  TRUSTS_WHO_FORGOT {
    @Override
    MysqlObservation see(MysqlObservation observed, Memory memory) {
      return isFailover(memory) || isSourceUnknown(observed, memory)
          ? FalseObservations.with(observed, (name, state) -> FalseObservations.inSync(state))
          : observed;
    }
  },

  /** Another server is the source as soon as the present one does not answer. */
  TAKES_UNKNOWN_FOR_DOWN {
    @Override
    MysqlReplicationSpec desiredSpec(
        MysqlReplicationSpec spec, MysqlObservation observed, Memory memory) {
      long epoch = memory.intent().map(intent -> intent.epoch() - 1).orElse(memory.epoch());
      return isSourceUnknown(observed, memory)
          ? spec.replica().stream()
              .map(MysqlReplicationSpec.Replica::name)
              .filter(name -> isKnown(observed, name))
              .findFirst()
              .map(name -> promoting(spec, name, epoch))
              .orElse(spec)
          : spec;
    }
  },

  /** That a replica still hears the source counts for nothing. */
  ASKS_NO_REPLICA {
    @Override
    MysqlObservation see(MysqlObservation observed, Memory memory) {
      return isSourceUnknown(observed, memory)
          ? FalseObservations.with(
              observed,
              (name, state) ->
                  state.channel().filter(one -> one.receiver() == Receiver.YES).isPresent()
                      ? FalseObservations.replicating(state, Receiver.CONNECTING, retrieved(state))
                      : state)
          : observed;
    }
  },

  /** A source that doesn't answer is believed to have lost its Pod. */
  TAKES_UNKNOWN_FOR_WITHDRAWN {
    @Override
    MysqlObservation see(MysqlObservation observed, Memory memory) {
      return FalseObservations.withdrawn(observed);
    }
  },

  /** Another source at the same epoch. */
  FORGETS_THE_EPOCH {
    @Override
    Decision say(Decision decision, Memory memory) {
      return decision instanceof Remember remember
          ? new Remember(
              new Memory(
                  memory.epoch(),
                  remember.memory().source(),
                  remember.memory().intent(),
                  remember.memory().facts()),
              remember.reason())
          : decision;
    }
  },

  /** The old source is the source again when it comes back. */
  FAILS_BACK {
    @Override
    Memory recall(MysqlObservation observed, Memory memory) {
      String relieved = memory.facts().getOrDefault("relieved", "");
      return isKnown(observed, relieved) && memory.intent().isEmpty()
          ? with(memory.withSource(relieved), "sourceUuid", "")
          : memory;
    }
  },

  /** What hangs at the old source is let go instead of ended. */
  LETS_FORMER_SOURCE_GO_ON {
    @Override
    Decision say(Decision decision, Memory memory) {
      return decision instanceof Perform(Step step) && step.kind().equals("kill")
          ? new Perform(with(step, "semi-sync-source", "enabled", "false"))
          : decision;
    }
  },

  /** Replicas that were stopped stay so. */
  NEVER_STARTS_AGAIN {
    @Override
    Decision say(Decision decision, Memory memory) {
      return decision instanceof Perform(Step step) && step.kind().equals("start-replication")
          ? new Decision.Nothing()
          : decision;
    }
  },

  /** Commits are acknowledged without a replica. */
  WAITS_FOR_NOBODY {
    @Override
    Decision say(Decision decision, Memory memory) {
      return decision instanceof Perform(Step step) && step.kind().equals("open-for-writes")
          ? new Perform(with(step, step.kind(), "semiSync", "false"))
          : decision instanceof Perform(Step other) && other.kind().equals("semi-sync-source")
              ? new Perform(with(other, other.kind(), "enabled", "false"))
              : decision;
    }
  },

  /** Nobody is there to acknowledge the first commit of a new source. */
  OPENS_BEFORE_ANYBODY_FOLLOWS {
    @Override
    Decision say(Decision decision, Memory memory) {
      return decision instanceof Perform(Step step) && step.kind().equals("open-for-writes")
          ? new Perform(with(step, step.kind(), "replicas", ""))
          : decision;
    }
  },

  /** A source that was killed forgets all, though nobody took over from it. */
  HAS_THE_SOURCE_FORGET {
    @Override
    Decision say(Decision decision, Memory memory) {
      return decision instanceof Call call && call.action().equals("cut-log")
          ? new Call(
              call.node(),
              call.action(),
              Map.of("life", call.parameters().getOrDefault("life", ""), "known", ""),
              call.purpose(),
              call.reason())
          : decision;
    }
  },

  /** Nobody looks whether the old source may still commit an XA transaction. */
  OVERLOOKS_PREPARED_TRANSACTIONS {
    @Override
    Decision say(Decision decision, Memory memory) {
      return decision instanceof Perform(Step step) && step.kind().equals("prepare-source")
          ? new Perform(with(step, step.kind(), "relieves", ""))
          : decision;
    }
  },

  /** A transaction that only flushed something is taken for one that others lack. */
  TAKES_FLUSHES_FOR_DATA {
    @Override
    MysqlObservation see(MysqlObservation observed, Memory memory) {
      return FalseObservations.flushes(observed);
    }
  },

  /** What was begun is never given up. */
  NEVER_ABANDONS {
    @Override
    Memory recall(MysqlObservation observed, Memory memory) {
      return memory
          .intent()
          .map(intent ->
              memory.withIntent(
                  new Intent(
                      intent.kind(),
                      intent.target(),
                      intent.epoch(),
                      intent.began(),
                      Instant.MAX,
                      intent.notes())))
          .orElse(memory);
    }
  };

  /**
   * Whether nobody is looked at before a server is opened, so that this mistake is the last line.
   */
  boolean skipsTheLastCheck() {
    return this == DROPS_THE_FENCE;
  }

  /** Whether nothing is lost by it, and clients only wait for longer than they have to. */
  boolean isSafe() {
    return this == OPENS_BEFORE_ANYBODY_FOLLOWS;
  }

  MysqlReplicationSpec desiredSpec(
      MysqlReplicationSpec spec, MysqlObservation observed, Memory memory) {
    return spec;
  }

  MysqlObservation see(MysqlObservation observed, Memory memory) {
    return observed;
  }

  Memory recall(MysqlObservation observed, Memory memory) {
    return memory;
  }

  Decision say(Decision decision, Memory memory) {
    return decision;
  }

  Decider<MysqlReplicationSpec, MysqlObservation> of(
      Decider<MysqlReplicationSpec, MysqlObservation> real) {
    return (spec, observed, memory) -> {
      Memory recalled = recall(observed, memory);
      MysqlReplicationSpec wished = desiredSpec(spec, observed, recalled);
      return say(real.decide(wished, see(observed, recalled), recalled), memory);
    };
  }

  private static MysqlReplicationSpec promoting(
      MysqlReplicationSpec spec, String name, long epoch) {
    return new MysqlReplicationSpec(
        spec.mode(),
        spec.secret(),
        spec.aesSecret(),
        spec.source(),
        spec.replica(),
        spec.service(),
        spec.failover(),
        Optional.of(new MysqlReplicationSpec.Promotion(name, epoch, true)));
  }

  private static boolean isFailover(Memory memory) {
    return memory.intent().filter(intent -> intent.kind().equals("failover")).isPresent();
  }

  private static boolean isSourceUnknown(MysqlObservation observed, Memory memory) {
    return memory.source().filter(name -> !isKnown(observed, name)).isPresent();
  }

  private static boolean isKnown(MysqlObservation observed, String name) {
    Reading<MysqlServerState> reading = observed.servers().get(name);
    return reading != null && reading.known();
  }

  private static GtidSet retrieved(MysqlServerState state) {
    return state.channel().map(Channel::retrieved).orElse(GtidSet.EMPTY);
  }

  private static Memory with(Memory memory, String fact, String value) {
    var facts = new HashMap<>(memory.facts());
    facts.put(fact, value);
    return new Memory(memory.epoch(), memory.source(), memory.intent(), facts);
  }

  private static Step with(Step step, String kind, String argument, String value) {
    var arguments = new HashMap<>(step.arguments());
    arguments.put(argument, value);
    return new Step(kind, step.node(), arguments, step.reason());
  }
}
