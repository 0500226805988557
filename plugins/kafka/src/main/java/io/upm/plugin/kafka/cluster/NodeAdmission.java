package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.action.PlaceNode;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.engine.NodeNote;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which cluster this is, and when an empty volume may be part of it. Pure. */
record NodeAdmission(KafkaScene scene) {
  /** Empty when the cluster's id is remembered, and no unit is of another. */
  Optional<Decision> identity() {
    List<String> strangers = names(scene.spec().all(), scene::isStranger);
    if (!strangers.isEmpty()) {
      return awaits(
          "%s has data of this cluster and this mode".formatted(KafkaScene.some(strangers)),
          "set spec.topology.mode back if you changed it; else give it its own volumes, or empty ones");
    }
    if (!scene.cluster().isEmpty()) {
      return Optional.empty();
    }
    List<String> found = scene.spec().all().stream().flatMap(scene::clusters).distinct().toList();
    if (found.size() > 1) {
      return awaits(
          "the units have data of one cluster", "give those of the other one empty volumes");
    }
    List<String> silent = names(scene.spec().members(), member -> scene.note(member).isEmpty());
    if (!silent.isEmpty() && scene.spec().all().stream().noneMatch(this::hasMetadata)) {
      return awaits(
          "word from %s, which may have data".formatted(KafkaScene.some(silent)),
          "see to it that the Pods run");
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
                    ? "no unit has data, so the first founds cluster "
                    : "the units are of cluster ")
                + id));
  }

  Stream<Decision> joins() {
    return scene.spec().all().stream()
        .filter(member ->
            scene.note(member).filter(NodeNote::blank).isPresent()
                && scene.place(member).isPresent())
        .filter(member -> !scene.spec().leaving().contains(member) || !scene.holdsNothing(member))
        .flatMap(member -> join(member).stream());
  }

  private Optional<Decision> join(KafkaMember member) {
    if (scene.note(member).orElseThrow().token().equals(scene.cluster())) {
      return Optional.of(place(member, "it founds the cluster"));
    }
    boolean allEmpty =
        scene.spec().all().stream()
            .allMatch(one -> scene.note(one).isPresent() && !hasMetadata(one));
    if (allEmpty && scene.spec().hasControllers()) {
      boolean founding =
          scene.spec().all().stream()
              .anyMatch(one -> scene.note(one).orElseThrow().token().equals(scene.cluster()));
      return founding
          ? Optional.empty()
          : awaits(
              "a unit has the cluster's data; all volumes are empty",
              "give the volumes back, or delete this KafkaCluster to begin without data");
    }
    if (allEmpty || scene.spec().all().size() == 1) {
      return Optional.of(place(member, "no other broker has a copy"));
    }
    // Kafka would make the last copy that was in sync the leader, though it is empty now.
    int id = scene.spec().id(member);
    List<String> orphans =
        scene
            .partitions(member)
            .filter(one ->
                one.replicas().size() > 1
                    && (one.inSync().isEmpty() || one.inSync().equals(List.of(id))))
            .map(PartitionState::name)
            .toList();
    if (!orphans.isEmpty()) {
      return awaits(
          "%s has a leader, before the empty %s starts: other copies would be cut to its length"
              .formatted(KafkaScene.some(orphans), member.name()),
          "start the other brokers. If there is no leader then, find the largest copy with kafka-log-dirs.sh, put its broker first with"
              + " kafka-reassign-partitions.sh, and only then run kafka-leader-election.sh --election-type unclean. If no broker has a copy, delete the topic");
    }

    return Optional.of(member)
        .filter(_ -> scene.isSeen() && !scene.serves(member))
        .map(_ -> place(member, "its volume is empty, and it joins"));
  }

  Decision place(KafkaMember member, String why) {
    var parameters =
        Map.of(
            "token",
            scene.note(member).orElseThrow().token(),
            "cluster",
            scene.cluster(),
            "place",
            scene.place(member).orElseThrow());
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
