package io.upm.plugin.zookeeper.cluster;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.zookeeper.action.JoinEnsemble;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 * Has no side effects.
 */
record EnsembleSituation(EnsembleSpec spec, EnsembleObservation observation, Memory memory) {
  /** The leader and its state. */
  record Leader(ListedServer server, ServingMember state) {}

  EnsembleMemory recorded() {
    return EnsembleMemory.of(memory);
  }

  /**
   * The leader that decisions rely on. If no ensemble is recorded, this leader's ensemble becomes
   * authoritative and other data is moved aside. In that case, every member must first have
   * reported its volume.
   */
  Optional<Leader> leader() {
    return observedLeader()
        .filter(_ -> !recorded().ensemble().isEmpty() || unreportedMembers().isEmpty());
  }

  /** Whether the Units belong to different ensembles, so that only the user can choose one. */
  boolean hasConflictingEnsembles() {
    Stream<String> onVolumes =
        spec.all().stream()
            .flatMap(server -> observation.volume(server).stream())
            .filter(volume -> volume.status() == ZookeeperVolumeState.Status.MEMBER)
            .map(ZookeeperVolumeState::ensemble);
    Stream<String> served =
        spec.all().stream()
            .flatMap(server -> observation.serving(server).stream())
            .map(ServingMember::ensemble);
    return recorded().ensemble().isEmpty()
        && Stream.concat(onVolumes, served).distinct().count() > 1;
  }

  /** The members whose agents have not reported the state of their volumes. */
  List<ListedServer> unreportedMembers() {
    return spec.members().stream().filter(server -> observation.volume(server).isEmpty()).toList();
  }

  /**
   * A deposed leader briefly still reports itself as leader, so the one with the highest zxid is
   * taken.
   */
  Optional<Leader> observedLeader() {
    EnsembleMemory recorded = recorded();
    List<Leader> leaders =
        spec.all().stream()
            .flatMap(server ->
                observation
                    .serving(server)
                    .filter(ServingMember::isLeader)
                    .map(state -> new Leader(server, state))
                    .stream())
            .filter(candidate ->
                recorded.ensemble().isEmpty()
                    || recorded.ensemble().equals(candidate.state().ensemble()))
            .filter(candidate -> candidate.state().members().version() >= recorded.version())
            .toList();
    return hasConflictingEnsembles()
        ? Optional.empty()
        : leaders.stream().max(Comparator.comparingLong(candidate -> candidate.state().zxid()));
  }

  /** A server's state, if it serves the authoritative ensemble. */
  Optional<ServingMember> serving(ListedServer server) {
    String ensemble =
        observedLeader()
            .map(candidate -> candidate.state().ensemble())
            .orElse(recorded().ensemble());
    return observation.serving(server).filter(state -> state.ensemble().equals(ensemble));
  }

  /** Whether its volume is known to have no data of this ensemble. */
  boolean lacksEnsembleData(ListedServer server) {
    return serving(server).isEmpty()
        && observation
            .volume(server)
            .filter(volume -> !volume.belongsTo(recorded().ensemble()))
            .isPresent();
  }

  /** Includes Units that are being removed, because a scale-in may be stuck without a quorum. */
  Optional<ListedServer> firstWithVolume(Predicate<ZookeeperVolumeState> volume) {
    return spec.all().stream()
        .filter(server -> observation.volume(server).filter(volume).isPresent())
        .findFirst();
  }

  String token(ListedServer server) {
    return observation.volume(server).orElseThrow().token();
  }

  /** Calls the join action. The volume's token makes it run once for each state of the volume. */
  Decision join(ListedServer server, Membership members, String reason) {
    return new Decision.Call(
        server.name(),
        JoinEnsemble.NAME,
        Map.of(
            "token",
            token(server),
            "ensemble",
            recorded().ensemble(),
            "members",
            members.text(","),
            "version",
            Long.toHexString(members.version())),
        "join-" + token(server).substring(0, 6),
        reason);
  }
}
