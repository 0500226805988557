package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.PartitionState;
import io.upm.spi.topology.Decision;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recovers partitions whose last in-sync replica was on a volume that is empty now. Has no side
 * effects.
 *
 * <p>Kafka would make that empty replica the leader, and truncate the others to its length. So its
 * broker is held back until another replica leads. That takes an unclean election, which waits for
 * every broker that may have a replica, and then for the user's consent.
 *
 * <p>A partition's only replica holds its broker back too, until the user gives up its records.
 * Kafka can't start a broker without electing it, so the broker's other replicas wait as well.
 */
final class LostReplicas {
  /** The kind of {@link DataLossConsent} to the loss of records. */
  static final String RECORDS = "records";

  private final KafkaSituation situation;

  /** For each broker with an empty volume, the partitions on its other volumes. */
  private final Map<KafkaMember, Set<String>> intact = new HashMap<>();

  /** The brokers that are held back, with the partitions that hold each. */
  private final Map<KafkaMember, List<PartitionState>> heldBack = new LinkedHashMap<>();

  LostReplicas(KafkaSituation situation) {
    this.situation = situation;
    for (KafkaMember member : situation.spec().all()) {
      if (situation.hasEmptyVolume(member) && !situation.isLiveBroker(member)) {
        Set<String> kept = situation.intactPartitions(member);
        intact.put(member, kept);
        List<PartitionState> leaderless =
            situation
                .partitions(member)
                .filter(one -> !kept.contains(one.name()) && mayBeElected(member, one))
                .toList();
        if (!leaderless.isEmpty()) {
          heldBack.put(member, leaderless);
        }
      }
    }
  }

  /**
   * With eligible leader replicas, the ISR becomes empty. Without them, its last member stays in
   * it.
   */
  private boolean mayBeElected(KafkaMember member, PartitionState partition) {
    List<Integer> inSync = partition.inSync();
    return inSync.isEmpty() || inSync.equals(List.of(situation.spec().id(member)));
  }

  /** Whether this broker must not start yet. */
  boolean holdsBack(KafkaMember member) {
    return heldBack.containsKey(member) && next().isPresent();
  }

  /** Returns empty if no broker is held back, or only by partitions that were given up. */
  Optional<Decision> next() {
    List<PartitionState> leaderless =
        heldBack.values().stream().flatMap(List::stream).distinct().toList();
    if (leaderless.isEmpty()) {
      return Optional.empty();
    }
    List<KafkaMember> emptied = List.copyOf(heldBack.keySet());
    String awaited =
        ("%s has a leader. Until then %s is kept stopped: its volume is empty, and had the last"
                + " in-sync replica")
            .formatted(
                KafkaSituation.abbreviatePartitions(leaderless),
                KafkaSituation.abbreviateNames(emptied));
    List<KafkaMember> missing =
        leaderless.stream().flatMap(this::stoppedReplicaBrokers).distinct().toList();
    if (!missing.isEmpty()) {
      return Optional.of(
          Decision.WaitFor.forUser(
              awaited,
              ("start %s, which may have the most complete replica. Only if its volumes are lost"
                      + " too, delete its PVCs and its Pod")
                  .formatted(KafkaSituation.abbreviateNames(missing))));
    }
    var offline = new OfflinePartitions(situation);
    return new DataLossConsent(situation, RECORDS, emptied)
        .request(awaited, explanation(leaderless))
        .or(() -> offline.recordConsent(leaderless))
        .or(() -> offline.elect(leaderless));
  }

  private boolean hasIntactReplica(KafkaMember member, PartitionState partition) {
    return intact.getOrDefault(member, Set.of()).contains(partition.name());
  }

  /** Brokers that may have a replica, are not running, and could be started. */
  private Stream<KafkaMember> stoppedReplicaBrokers(PartitionState partition) {
    return situation
        .replicas(partition)
        .filter(member -> !situation.isRunningBroker(member) && !heldBack.containsKey(member))
        .filter(member -> !intact.containsKey(member) || hasIntactReplica(member, partition));
  }

  private String explanation(List<PartitionState> leaderless) {
    Map<Boolean, List<PartitionState>> byEmptiness =
        leaderless.stream()
            .collect(Collectors.partitioningBy(one -> situation.runningReplicas(one).isEmpty()));
    List<PartitionState> unread =
        leaderless.stream()
            .filter(
                one -> heldBack.keySet().stream().anyMatch(member -> hasIntactReplica(member, one)))
            .toList();
    List<PartitionState> underReplicated =
        heldBack.keySet().stream()
            .flatMap(situation::partitions)
            .filter(one -> one.leader() >= 0)
            .distinct()
            .toList();
    return "Otherwise records are lost."
        + sentence(
            "%s has no running replica, and starts empty.",
            byEmptiness.getOrDefault(true, List.of()))
        + sentence(
            "For %s, UPM elects the running replica with the highest leader epoch and end offset.",
            byEmptiness.getOrDefault(false, List.of()))
        + sentence(
            "%s has a replica on a broker that is held back too, which can't be compared.", unread)
        + (underReplicated.isEmpty()
            ? ""
            : " Until you decide, %s lacks a replica."
                .formatted(KafkaSituation.abbreviatePartitions(underReplicated)));
  }

  /** Returns a space and the sentence about these partitions, or nothing if there are none. */
  private static String sentence(String template, List<PartitionState> partitions) {
    return partitions.isEmpty()
        ? ""
        : " " + template.replace("%s", DataLossConsent.list(partitions));
  }
}
