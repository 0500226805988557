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

/** Deliberate bugs that the simulation must detect. */
enum EnsembleMutant {
  /**
   * Starts a member that lost its volume as a voter with its old id, as a static server list does.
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

  /** Treats the set as new whenever all units are empty. */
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

  /** Starts a restored unit while the others still have their old data. */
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

  /** Deletes the Pod of a removed unit while it is still a voter. */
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
