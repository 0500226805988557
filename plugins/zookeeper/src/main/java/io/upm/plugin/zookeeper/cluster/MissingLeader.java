package io.upm.plugin.zookeeper.cluster;

import static io.upm.plugin.zookeeper.cluster.EnsembleSpec.idOf;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.zookeeper.engine.StoredData;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.spi.topology.Decision;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Advises the user on an ensemble without a leader. It suggests accepting data loss only if the
 * voters that may still have their data are not a majority. Has no side effects.
 */
record MissingLeader(EnsembleSituation situation) {
  Decision advise() {
    return Decision.WaitFor.forUser("a leader is elected by a majority of the members", hint());
  }

  private String hint() {
    List<Integer> voters = voters();
    List<Integer> lost =
        situation.spec().all().stream().filter(this::hasLostData).map(EnsembleSpec::idOf).toList();
    List<Integer> remaining = voters.stream().filter(id -> !lost.contains(id)).toList();
    boolean majorityLost =
        voters.isEmpty()
            ? !lost.isEmpty() && situation.unreportedMembers().isEmpty()
            : remaining.size() <= voters.size() / 2;
    if (majorityLost) {
      return "a majority of the members has lost its data or can't load it. " + recoveryHint();
    }
    if (!voters.isEmpty() && remaining.stream().filter(this::isUnit).count() <= voters.size() / 2) {
      return ("set spec.units to %d: the data belongs to an ensemble of %d members, and a"
              + " majority of them must run. You can scale in once there is a leader")
          .formatted(Collections.max(voters), voters.size());
    }
    return "check the units that are not ready: the members elect a leader as soon as"
        + " a majority of them runs and can reach each other";
  }

  /** The voters of the latest configuration on any volume; empty if no agent reports one. */
  private List<Integer> voters() {
    return situation.spec().all().stream()
        .filter(server -> !hasOtherData(server))
        .map(situation.observation()::stored)
        .filter(stored -> !stored.voters().isEmpty())
        .max(Comparator.comparingLong(StoredData::membersVersion))
        .map(StoredData::voters)
        .orElse(List.of());
  }

  private String recoveryHint() {
    if (situation.spec().all().stream().allMatch(this::hasEmptyVolume)) {
      return ("All volumes are empty. Restore a backup, or start without data: upm run %s recover"
              + " acceptDataLoss=true allowEmpty=true --stop-engine")
          .formatted(situation.spec().members().getFirst().name());
    }
    Optional<ListedServer> best =
        situation.spec().all().stream()
            .filter(server -> !hasOtherData(server))
            .filter(server -> situation.observation().stored(server).lastZxid().isPresent())
            .filter(server -> situation.observation().stored(server).damage().isEmpty())
            .max(
                Comparator.comparing(
                    one -> situation.observation().stored(one).lastZxid().orElseThrow()));
    if (best.isEmpty() || situation.spec().members().stream().anyMatch(this::isUnchecked)) {
      return "Restore a backup, or accept the loss of writes that only other units have, and"
          + " create a GrpcCall with the action \"recover\" for the unit with the highest zxid";
    }
    return ("Restore a backup, or accept the loss of writes that only other units have, and"
            + " create a GrpcCall with the action \"recover\" for %s, which has the latest intact"
            + " data (zxid %s)")
        .formatted(
            best.get().name(), situation.observation().stored(best.get()).position().orElseThrow());
  }

  private boolean hasEmptyVolume(ListedServer server) {
    return situation
        .observation()
        .volume(server)
        .filter(volume -> volume.status() == ZookeeperVolumeState.Status.EMPTY)
        .isPresent();
  }

  private boolean isUnchecked(ListedServer server) {
    StoredData stored = situation.observation().stored(server);
    return !hasOtherData(server) && stored.lastZxid().isEmpty() && stored.damage().isEmpty();
  }

  private boolean hasLostData(ListedServer server) {
    return hasOtherData(server)
        || situation.observation().stored(server).startFailure().isPresent();
  }

  /** Whether its volume is known to be empty, or to belong to another ensemble. */
  private boolean hasOtherData(ListedServer server) {
    if (!situation.recorded().ensemble().isEmpty()) {
      return situation.lacksEnsembleData(server);
    }
    Optional<ZookeeperVolumeState> volume = situation.observation().volume(server);
    return volume.filter(one -> one.status() != ZookeeperVolumeState.Status.MEMBER).isPresent();
  }

  private boolean isUnit(int id) {
    return situation.spec().all().stream().anyMatch(server -> idOf(server) == id);
  }
}
