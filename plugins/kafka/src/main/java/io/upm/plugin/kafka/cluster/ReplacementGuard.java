package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.PartitionState;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a broker's volumes may be deleted, so that it is refilled on new ones. Unlike a
 * restart, that exempts no topic and no broken unit. Has no side effects.
 */
record ReplacementGuard(KafkaSituation situation) {
  /** Returns why the volumes must be kept, in complete sentences. */
  Optional<String> obstacle(String node) {
    Optional<KafkaMember> member =
        situation.spec().members().stream().filter(one -> one.name().equals(node)).findFirst();
    if (member.isEmpty() || situation.brokers().isEmpty()) {
      return Optional.of("Its partitions are unknown, so the check is repeated.");
    }
    return unhealthyBrokers()
        .or(this::unfinishedChange)
        .or(() -> lastReplicas(member.get()))
        .or(() -> neededVote(member.get()))
        .or(() ->
            Optional.of(new KafkaRestartGuard(situation).blocker(member.get()))
                .filter(blocker -> !blocker.isEmpty())
                .map("The cluster can't spare it: %s."::formatted));
  }

  /** This includes the previous broker, until it is refilled. */
  private Optional<String> unhealthyBrokers() {
    List<KafkaMember> unhealthy =
        situation.spec().members().stream().filter(one -> !situation.isHealthy(one)).toList();
    return unhealthy.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s must be online and in sync first."
                .formatted(KafkaSituation.abbreviateNames(unhealthy)));
  }

  private Optional<String> unfinishedChange() {
    boolean changing =
        !situation.spec().leaving().isEmpty()
            || situation.brokers().orElseThrow().partitions().stream()
                .anyMatch(PartitionState::moves)
            || !situation.desiredVoters().stream().allMatch(situation::isVoter);
    return Optional.of("The change of the partitions' replicas or of the voters must finish first.")
        .filter(_ -> changing);
  }

  private Optional<String> lastReplicas(KafkaMember member) {
    int id = situation.spec().id(member);
    List<PartitionState> last =
        situation
            .partitions(member)
            .filter(one -> one.inSync().stream().allMatch(replica -> replica == id))
            .toList();
    return last.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "It has the only in-sync replica of %s. Delete the topic, or add replicas: %s"
                .formatted(
                    KafkaSituation.abbreviatePartitions(last),
                    situation.spec().patchCommand("\"rebalance\":{\"leastReplicas\":3}")));
  }

  private Optional<String> neededVote(KafkaMember member) {
    return Optional.of(
            "Without its vote, the controller quorum would have no majority. Check the other controllers.")
        .filter(_ ->
            situation.isVoter(member)
                && !new KafkaRestartGuard(situation).hasMajorityWithout(member));
  }
}
