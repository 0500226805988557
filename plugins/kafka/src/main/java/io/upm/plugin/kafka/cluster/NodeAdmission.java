package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.action.PlaceNode;
import io.upm.plugin.kafka.engine.NodeNote;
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
record NodeAdmission(KafkaScene scene) {
  /** Returns empty once the cluster id is recorded and no Unit belongs to another cluster. */
  Optional<Decision> identity() {
    List<KafkaMember> strangers = scene.spec().all().stream().filter(scene::isStranger).toList();
    if (!strangers.isEmpty()) {
      return awaits(
          "%s has data of this cluster and this mode".formatted(KafkaScene.someOf(strangers)),
          adviceOnForeignData(strangers));
    }
    if (!scene.cluster().isEmpty()) {
      return Optional.empty();
    }
    List<String> found = scene.spec().all().stream().flatMap(scene::clusters).distinct().toList();
    if (found.size() > 1) {
      return awaits(
          "all units have data of the same cluster",
          "give the units of the unwanted cluster empty volumes");
    }
    List<String> silent = names(scene.spec().members(), member -> scene.note(member).isEmpty());
    if (!silent.isEmpty() && scene.spec().all().stream().noneMatch(this::hasMetadata)) {
      return awaits(
          "there is an answer from %s, which may have data".formatted(KafkaScene.some(silent)),
          "check that the Pods are running");
    }
    String id =
        found.isEmpty()
            ? scene.note(scene.spec().members().getFirst()).orElseThrow().token()
            : found.getFirst();
    Memory next =
        scene
            .memory()
            .with(KafkaScene.CLUSTER, id)
            .with(
                PartitionMoves.BALANCED,
                PartitionMoves.brokers(
                    scene.spec(), member -> scene.note(member).filter(NodeNote::blank).isEmpty()));
    return Optional.of(
        new Decision.Remember(
            next,
            (found.isEmpty()
                    ? "no unit has data, so the first one bootstraps cluster "
                    : "the units belong to cluster ")
                + id));
  }

  /** Advises emptying a volume only if another Unit has this cluster's data. */
  private String adviceOnForeignData(List<KafkaMember> strangers) {
    if (scene.spec().all().stream().anyMatch(one -> hasMetadata(one) && !strangers.contains(one))) {
      return "revert spec.topology.mode or spec.storages if you changed it; otherwise"
          + " give the unit its original volumes, or empty ones";
    }
    String keep = "keep these volumes, as they may be the only copy of the data. ";
    Optional<String> owner =
        strangers.stream().flatMap(one -> scene.fact(one, NodeNote.OWNER).stream()).findFirst();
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
        strangers.stream()
            .flatMap(one -> scene.note(one).stream())
            .allMatch(note -> note.roles().equals(scene.spec().roles()));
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
    var lost = new LostReplicas(scene);
    List<KafkaMember> waiting =
        scene.spec().all().stream()
            .filter(member -> scene.isBlank(member) && scene.place(member).isPresent())
            .filter(
                member -> !scene.spec().leaving().contains(member) || !scene.holdsNothing(member))
            .toList();
    if (scene.spec().all().stream().allMatch(scene::isBlank)) {
      return new QuorumRecovery(scene).next().or(() -> startFirst(waiting)).stream();
    }
    Stream<Decision> joins =
        waiting.stream()
            .filter(member ->
                isFounder(member)
                    || (scene.isSeen() && !scene.serves(member) && !lost.holdsBack(member)))
            .map(member ->
                place(
                    member,
                    isFounder(member)
                        ? "it bootstraps the cluster"
                        : "it joins with an empty volume"));
    return Stream.concat(new QuorumRecovery(scene).next().or(lost::next).stream(), joins);
  }

  /** Every Unit has an empty volume, so no broker is running that could describe the partitions. */
  private Optional<Decision> startFirst(List<KafkaMember> waiting) {
    List<KafkaMember> all = scene.spec().all();
    if (all.stream().anyMatch(this::isFounder)) {
      return waiting.stream()
          .filter(this::isFounder)
          .findFirst()
          .map(member -> place(member, "it bootstraps the cluster"));
    }
    boolean allEmpty = all.stream().noneMatch(this::hasMetadata);
    if (allEmpty && scene.spec().hasControllers()) {
      return awaits(
          "a unit has the cluster's data; all volumes are empty",
          "restore the volumes, or delete this KafkaCluster to start without data");
    }
    Optional<KafkaMember> first =
        waiting.stream()
            .max(
                Comparator.comparing(this::hasMetadata)
                    .thenComparingInt(member -> scene.intactPartitions(member).size()));
    boolean nothingToLose =
        allEmpty ? !hadBrokers() : all.size() == 1 || !scene.spec().hasBrokers();
    return first.map(member ->
        nothingToLose
            ? place(member, "no other broker has a replica")
            : new DataLossConsent(scene, LostReplicas.RECORDS, all)
                .request(
                    "a broker has all its volumes: the cluster had data, and each broker has an empty volume",
                    ("Otherwise %s starts first. Partitions that it has lost may then start empty,"
                            + " which truncates their other replicas, also on volumes that come back later.")
                        .formatted(member.name()))
                .orElseGet(() -> place(member, "it starts without the data of its lost volumes")));
  }

  private boolean isFounder(KafkaMember member) {
    return scene.note(member).filter(note -> note.token().equals(scene.cluster())).isPresent();
  }

  private boolean hadBrokers() {
    return scene.memory().source().isPresent()
        || scene.spec().all().stream()
            .anyMatch(member -> scene.fact(member, NodeNote.HAD_BROKERS).isPresent());
  }

  Decision place(KafkaMember member, String why) {
    var parameters = scene.callParameters(member, "place", scene.place(member).orElseThrow());
    return new Decision.Call(
        member.name(),
        PlaceNode.NAME,
        parameters,
        "place-" + Integer.toHexString(parameters.hashCode()),
        why);
  }

  private boolean hasMetadata(KafkaMember member) {
    return scene.answer(member).isPresent()
        || scene.note(member).filter(note -> !note.directory().isEmpty()).isPresent();
  }

  private static List<String> names(List<KafkaMember> members, Predicate<KafkaMember> which) {
    return members.stream().filter(which).map(KafkaMember::name).toList();
  }

  private static Optional<Decision> awaits(String what, String unblock) {
    return Optional.of(Decision.WaitFor.forUser(what, unblock));
  }
}
