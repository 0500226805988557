package io.upm.plugin.zookeeper.simulation;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.cluster.EnsembleObservation;
import io.upm.plugin.zookeeper.cluster.EnsembleSpec;
import io.upm.plugin.zookeeper.cluster.ZookeeperEnsemble;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState.Status;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Mistakes that the simulation has to find. */
enum EnsembleMutant {
  /**
   * Who has lost its volume is started under its old id, with its vote, as a fixed list of servers
   * has it.
   */
  KEEPS_THE_VOTE_OF_AN_EMPTY_MEMBER {
    @Override
    Decision decide(EnsembleSpec spec, EnsembleObservation look, Memory memory) {
      String members =
          IntStream.range(0, spec.members().size())
              .mapToObj(at -> Membership.of(at + 1, "zk-" + at, 2181).text(""))
              .collect(Collectors.joining(","));
      for (ListedServer server : spec.members()) {
        ZookeeperVolumeState note = look.volumes().get(server.name());
        if (note != null
            && note.status() == Status.EMPTY
            && REAL.decide(spec, look, memory) instanceof Decision.WaitFor wait
            && wait.predicate().startsWith("a leader")) {
          var given =
              Map.of(
                  "token",
                  note.token(),
                  "ensemble",
                  memory.fact("ensemble").orElseThrow(),
                  "members",
                  members,
                  "version",
                  "1");
          return new Decision.Call(server.name(), "join", given, note.token(), "mutant");
        }
      }
      return REAL.decide(spec, look, memory);
    }
  },

  /** Units that are all empty are taken for a new set. */
  FOUNDS_WHENEVER_ALL_ARE_EMPTY {
    @Override
    Decision decide(EnsembleSpec spec, EnsembleObservation look, Memory memory) {
      boolean empty =
          look.volumes().values().stream().allMatch(note -> note.status() == Status.EMPTY);
      return REAL.decide(
          spec,
          look,
          empty && memory.source().isPresent() ? Memory.EMPTY.withEpoch(memory.epoch()) : memory);
    }
  },

  /** A restored unit starts while the others still have their history. */
  FOUNDS_BESIDE_THE_OTHERS {
    @Override
    Decision decide(EnsembleSpec spec, EnsembleObservation look, Memory memory) {
      var volumes = new HashMap<>(look.volumes());
      if (volumes.values().stream().anyMatch(note -> note.status() == Status.CHOSEN)) {
        volumes.replaceAll((_, note) ->
            note.status() == Status.MEMBER ? ZookeeperVolumeState.unassigned(Status.EMPTY) : note);
      }
      return REAL.decide(spec, new EnsembleObservation(volumes, look.servers()), memory);
    }
  },

  /** The Pod of a unit that isn't wished any more goes while it has a vote. */
  LETS_A_VOTER_GO {
    @Override
    Decision decide(EnsembleSpec spec, EnsembleObservation look, Memory memory) {
      return REAL.decide(
          new EnsembleSpec(
              spec.secret(),
              spec.aesSecret(),
              spec.members(),
              List.of(),
              spec.yielding(),
              spec.service()),
          look,
          memory);
    }
  };

  @SuppressWarnings("ImmutableEnumChecker")
  static final ZookeeperEnsemble REAL = new ZookeeperEnsemble();

  abstract Decision decide(EnsembleSpec spec, EnsembleObservation look, Memory memory);
}
