package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.PartitionState;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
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
 */
final class LostReplicas {
  /** The kind of {@link DataLossConsent} to the loss of records. */
  static final String RECORDS = "records";

  private static final int BATCH_SIZE = 50;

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
    return partition.replicas().size() > 1
        && (inSync.isEmpty() || inSync.equals(List.of(situation.spec().id(member))));
  }

  /** Whether this broker must not start yet. */
  boolean holdsBack(KafkaMember member) {
    return heldBack.containsKey(member) && next().isPresent();
  }

  /** Returns empty if no broker is held back, or only by partitions that have no replica left. */
  Optional<Decision> next() {
    List<PartitionState> leaderless =
        heldBack.values().stream().flatMap(List::stream).distinct().toList();
    if (leaderless.isEmpty()) {
      return Optional.empty();
    }
    List<KafkaMember> emptied = List.copyOf(heldBack.keySet());
    String awaited =
        ("%s has a leader. Until then %s is kept stopped: it has an empty volume, so the other"
                + " replicas would be truncated")
            .formatted(names(leaderless), KafkaSituation.abbreviateNames(emptied));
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
    return new DataLossConsent(situation, RECORDS, emptied)
        .request(awaited, explanation(leaderless))
        .or(() -> election(leaderless));
  }

  private Stream<KafkaMember> replicas(PartitionState partition) {
    return situation.spec().all().stream()
        .filter(member -> partition.replicas().contains(situation.spec().id(member)));
  }

  private List<KafkaMember> candidates(PartitionState partition) {
    return replicas(partition).filter(this::isRunning).toList();
  }

  private boolean isRunning(KafkaMember member) {
    return situation.isLiveBroker(member) && !situation.hasEmptyVolume(member);
  }

  private boolean hasIntactReplica(KafkaMember member, PartitionState partition) {
    return intact.getOrDefault(member, Set.of()).contains(partition.name());
  }

  /** Brokers that may have a replica, are not running, and could be started. */
  private Stream<KafkaMember> stoppedReplicaBrokers(PartitionState partition) {
    return replicas(partition)
        .filter(member -> !isRunning(member) && !heldBack.containsKey(member))
        .filter(member -> !intact.containsKey(member) || hasIntactReplica(member, partition));
  }

  private String explanation(List<PartitionState> leaderless) {
    List<PartitionState> withoutCandidate =
        leaderless.stream().filter(one -> candidates(one).isEmpty()).toList();
    List<PartitionState> unread =
        leaderless.stream()
            .filter(
                one -> heldBack.keySet().stream().anyMatch(member -> hasIntactReplica(member, one)))
            .toList();
    return "Otherwise UPM elects the running replica with the highest leader epoch and end offset,"
        + " and records that no running replica has are lost."
        + (withoutCandidate.isEmpty()
            ? ""
            : " %s has no such replica, and starts empty.".formatted(names(withoutCandidate)))
        + (unread.isEmpty()
            ? ""
            : " %s has a replica on a broker that is held back too, which can't be compared."
                .formatted(names(unread)));
  }

  private Optional<Decision> election(List<PartitionState> leaderless) {
    List<PartitionState> batch =
        leaderless.stream().filter(one -> !candidates(one).isEmpty()).limit(BATCH_SIZE).toList();
    if (batch.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> candidates =
        batch.stream()
            .collect(
                Collectors.toMap(
                    UncleanLeaderElection::key,
                    one ->
                        candidates(one).stream()
                            .map(KafkaMember::name)
                            .collect(Collectors.joining(","))));
    return Optional.of(
        new Decision.Perform(
            new Step(
                KafkaSteps.ELECT,
                situation.brokers().orElseThrow().via(),
                candidates,
                "the replica with the highest leader epoch and end offset becomes the leader of "
                    + names(batch))));
  }

  private static String names(List<PartitionState> partitions) {
    return KafkaSituation.abbreviate(partitions.stream().map(PartitionState::name).toList());
  }
}
