package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.action.PlaceNode;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Determines the cluster id, and when a node with an empty volume may join. Has no side effects.
 */
record NodeAdmission(KafkaSituation situation) {
  /** Returns empty once the cluster id is recorded and no Unit belongs to another cluster. */
  Optional<Decision> resolveClusterId() {
    List<KafkaMember> foreign =
        situation.spec().all().stream().filter(situation::hasForeignData).toList();
    if (!foreign.isEmpty()) {
      return awaitUser(
          "%s has data of this cluster and this mode"
              .formatted(KafkaSituation.abbreviateNames(foreign)),
          adviceOnForeignData(foreign));
    }
    if (!situation.clusterId().isEmpty()) {
      return Optional.empty();
    }
    List<String> found =
        situation.spec().all().stream().flatMap(situation::reportedClusterIds).distinct().toList();
    if (found.size() > 1) {
      return awaitUser(
          "all units have data of the same cluster",
          "give the units of the unwanted cluster empty volumes");
    }
    List<String> unreported =
        names(situation.spec().members(), member -> situation.volumeState(member).isEmpty());
    if (!unreported.isEmpty() && situation.spec().all().stream().noneMatch(this::hasMetadata)) {
      return awaitUser(
          "there is an answer from %s, which may have data"
              .formatted(KafkaSituation.abbreviate(unreported)),
          "check that the Pods are running");
    }
    String id =
        found.isEmpty()
            ? situation.volumeState(situation.spec().members().getFirst()).orElseThrow().token()
            : found.getFirst();
    Memory next =
        situation
            .memory()
            .with(KafkaSituation.CLUSTER_ID, id)
            .with(
                PartitionReassignment.BALANCED,
                PartitionReassignment.brokerIds(
                    situation.spec(),
                    member ->
                        situation.volumeState(member).filter(KafkaVolumeState::blank).isEmpty()));
    return Optional.of(
        new Decision.Remember(
            next,
            (found.isEmpty()
                    ? "no unit has data, so the first one bootstraps cluster "
                    : "the units belong to cluster ")
                + id));
  }

  /** Advises emptying a volume only if another Unit has this cluster's data. */
  private String adviceOnForeignData(List<KafkaMember> foreign) {
    if (situation.spec().all().stream()
        .anyMatch(one -> hasMetadata(one) && !foreign.contains(one))) {
      return "revert spec.topology.mode or spec.storages if you changed it; otherwise"
          + " give the unit its original volumes, or empty ones";
    }
    String keep = "keep these volumes, as they may be the only copy of the data. ";
    Optional<String> owner =
        foreign.stream()
            .flatMap(one -> situation.fact(one, KafkaVolumeState.OWNER).stream())
            .findFirst();
    if (owner.isPresent()) {
      return keep
          + ("Kafka's metadata has the addresses of the original units, so each volume starts only"
                  + " in its own unit of UnitSet %s%s: restore them there")
              .formatted(
                  KafkaClusterSpec.setOf(owner.get().split("\\.", 2)[0]),
                  KafkaClusterSpec.namespaceOf(owner.get())
                      .map(" in namespace "::concat)
                      .orElse(""));
    }
    boolean onlyClusterDiffers =
        foreign.stream()
            .flatMap(one -> situation.volumeState(one).stream())
            .allMatch(volume -> volume.roles().equals(situation.spec().roles()));
    return keep
        + (onlyClusterDiffers
            ? "They belong to another Kafka cluster. To continue with that cluster,"
                + " delete this KafkaCluster"
            : "Set spec.topology.mode and spec.storages back to what they were");
  }

  /**
   * Starts Units with empty volumes once there is a quorum, their partitions have leaders, and
   * their placement is known.
   */
  Stream<Decision> joins() {
    var lost = new LostReplicas(situation);
    List<KafkaMember> waiting =
        situation.spec().all().stream()
            .filter(member ->
                situation.hasEmptyVolume(member) && situation.desiredPlacement(member).isPresent())
            .filter(member ->
                !situation.spec().leaving().contains(member) || !situation.isDrained(member))
            .toList();
    if (situation.spec().all().stream().allMatch(situation::hasEmptyVolume)) {
      return new QuorumRecovery(situation).next().or(() -> startFirst(waiting)).stream();
    }
    Stream<Decision> joins =
        waiting.stream()
            .filter(member ->
                isBootstrapNode(member)
                    || (situation.isFullyObserved()
                        && !situation.isLiveBroker(member)
                        && !lost.holdsBack(member)))
            .map(member ->
                assignPlacement(
                    member,
                    isBootstrapNode(member)
                        ? "it bootstraps the cluster"
                        : "it joins with an empty volume"));
    return Stream.concat(new QuorumRecovery(situation).next().or(lost::next).stream(), joins);
  }

  /** Every Unit has an empty volume, so no broker is running that could describe the partitions. */
  private Optional<Decision> startFirst(List<KafkaMember> waiting) {
    List<KafkaMember> all = situation.spec().all();
    if (all.stream().anyMatch(this::isBootstrapNode)) {
      return waiting.stream()
          .filter(this::isBootstrapNode)
          .findFirst()
          .map(member -> assignPlacement(member, "it bootstraps the cluster"));
    }
    boolean allEmpty = all.stream().noneMatch(this::hasMetadata);
    if (allEmpty && situation.spec().hasControllers()) {
      return awaitUser(
          "a unit has the cluster's data; all volumes are empty",
          "restore the volumes, or delete this KafkaCluster to start without data");
    }
    Optional<KafkaMember> first =
        waiting.stream()
            .max(
                Comparator.comparing(this::hasMetadata)
                    .thenComparingInt(member -> situation.intactPartitions(member).size()));
    boolean nothingToLose = allEmpty ? !hadBrokers() : !situation.spec().hasBrokers();
    return first.map(member ->
        nothingToLose
            ? assignPlacement(member, "no other broker has a replica")
            : new DataLossConsent(situation, LostReplicas.RECORDS, all)
                .request(
                    "a broker has all its volumes: the cluster had data, and each broker has an empty volume",
                    ("Otherwise %s starts first. Partitions that it has lost may then start empty,"
                            + " which truncates any other replicas, also on volumes that come back later.")
                        .formatted(member.name()))
                .orElseGet(() ->
                    assignPlacement(member, "it starts without the data of its lost volumes")));
  }

  private boolean isBootstrapNode(KafkaMember member) {
    return situation
        .volumeState(member)
        .filter(volume -> volume.token().equals(situation.clusterId()))
        .isPresent();
  }

  private boolean hadBrokers() {
    return situation.memory().source().isPresent()
        || situation.spec().all().stream()
            .anyMatch(member -> situation.fact(member, KafkaVolumeState.HAD_BROKERS).isPresent());
  }

  Decision assignPlacement(KafkaMember member, String reason) {
    var parameters =
        situation.callParameters(member, "place", situation.desiredPlacement(member).orElseThrow());
    return new Decision.Call(
        member.name(),
        PlaceNode.NAME,
        parameters,
        "place-" + Integer.toHexString(parameters.hashCode()),
        reason);
  }

  private boolean hasMetadata(KafkaMember member) {
    return situation.nodeState(member).isPresent()
        || situation
            .volumeState(member)
            .filter(volume -> !volume.directoryId().isEmpty())
            .isPresent();
  }

  private static List<String> names(List<KafkaMember> members, Predicate<KafkaMember> filter) {
    return members.stream().filter(filter).map(KafkaMember::name).toList();
  }

  private static Optional<Decision> awaitUser(String what, String unblock) {
    return Optional.of(Decision.WaitFor.forUser(what, unblock));
  }
}
