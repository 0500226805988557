package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Brings partitions without a leader online, or says what they wait for. Has no side effects.
 *
 * <p>Kafka 4 elects only a replica that it knows to be complete, or else the last leader. It
 * forgets both when min.insync.replicas is set, and the partition then stays offline although all
 * its brokers run. That takes an unclean election, and so the user's consent. Consent that {@link
 * LostReplicas} got for a partition holds until it has a leader.
 */
record OfflinePartitions(KafkaSituation situation) {
  private static final NamesFact ACCEPTED = new NamesFact("accepted.partitions");

  /** The value of {@code spec.acceptDataLoss}, a space, and the partitions that it gave up. */
  private static final String LAST_LOSS = "lastLoss";

  /** A broker that is stopping or being fenced may still seem to run. */
  private static final Duration WAIT_FOR_KAFKA = Duration.ofSeconds(10);

  private static final int BATCH_SIZE = 50;

  Optional<Decision> next() {
    return situation.brokers().flatMap(_ -> endConsent().or(this::bringOnline));
  }

  private Optional<Decision> endConsent() {
    Set<String> accepted = ACCEPTED.in(situation.memory());
    return accepted.retainAll(Set.copyOf(names(situation.offlinePartitions())))
        ? Optional.of(
            new Decision.Remember(
                ACCEPTED.into(situation.memory(), accepted),
                "the consent to lose records ends for the partitions that have a leader again"))
        : Optional.empty();
  }

  private Optional<Decision> bringOnline() {
    List<PartitionState> offline = situation.offlinePartitions();
    if (offline.isEmpty()) {
      return Optional.empty();
    }
    List<PartitionState> stuck = offline.stream().filter(this::hasOnlyReadyReplicas).toList();
    Set<String> accepted = ACCEPTED.in(situation.memory());
    return elect(stuck.stream().filter(one -> accepted.contains(one.name())).toList())
        .or(() -> requestConsent(stuck))
        .or(() -> Optional.of(awaitBrokers(offline)));
  }

  private Optional<Decision> requestConsent(List<PartitionState> stuck) {
    var history = new HealthHistory(situation);
    if (stuck.isEmpty() || !history.hasBeenOfflineFor(WAIT_FOR_KAFKA)) {
      return Optional.empty();
    }
    // The time keeps a value that stays in the spec from covering a later outage.
    String name =
        DataLossConsent.name(
            LostReplicas.RECORDS, List.of(names(stuck), history.offlineSince().toString()));
    if (situation.spec().accepts(name)) {
      return recordConsent(stuck);
    }
    return Optional.of(
        Decision.WaitFor.forUser(
            "%s has a leader. Its brokers run, but Kafka doesn't know that any replica is complete"
                .formatted(KafkaSituation.abbreviatePartitions(stuck)),
            ("if one of those brokers has lost a volume, restore it if you can. Otherwise UPM elects"
                    + " the most complete replica of %s, and records that no replica has are lost."
                    + " %s")
                .formatted(DataLossConsent.list(stuck), DataLossConsent.offer(situation, name))));
  }

  private Decision awaitBrokers(List<PartitionState> offline) {
    List<KafkaMember> unavailable =
        offline.stream()
            .flatMap(situation::replicas)
            .distinct()
            .filter(member -> !isReadyBroker(member))
            .toList();
    return Decision.WaitFor.forUser(
        KafkaSituation.abbreviatePartitions(offline) + " has a leader",
        unavailable.isEmpty()
            ? "if Kafka elects none within %s s, UPM proposes an election here"
                .formatted(WAIT_FOR_KAFKA.toSeconds())
            : ("bring %s online, which has a replica. Only if its volumes are lost, delete its PVCs"
                    + " and its Pod; UPM then asks before it gives up records")
                .formatted(KafkaSituation.abbreviateNames(unavailable)));
  }

  /** Records that the user has given up these partitions. Returns empty if that is done. */
  Optional<Decision> recordConsent(List<PartitionState> partitions) {
    List<PartitionState> offline = partitions.stream().filter(one -> one.leader() < 0).toList();
    Set<String> accepted = ACCEPTED.in(situation.memory());
    if (!accepted.addAll(names(offline))) {
      return Optional.empty();
    }
    String lost = DataLossConsent.list(offline);
    Memory next =
        ACCEPTED
            .into(situation.memory(), accepted)
            .with(LAST_LOSS, situation.spec().acceptDataLoss().orElse("").strip() + " " + lost);
    return Optional.of(
        new Decision.Remember(
            next,
            "spec.acceptDataLoss gives up the records of %s that no replica has".formatted(lost)));
  }

  /** The partitions that were given up, for as long as that consent stays in the spec. */
  Optional<String> lastLoss() {
    return situation
        .memory()
        .fact(LAST_LOSS)
        .map(fact -> fact.split(" ", 2))
        .filter(parts -> situation.spec().accepts(parts[0]))
        .map(parts -> parts[1]);
  }

  /** Elects the most complete running replica, for the partitions that have one. */
  Optional<Decision> elect(List<PartitionState> partitions) {
    List<PartitionState> batch =
        partitions.stream()
            .filter(one -> !situation.runningReplicas(one).isEmpty())
            .limit(BATCH_SIZE)
            .toList();
    if (batch.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> candidates =
        batch.stream()
            .collect(
                Collectors.toMap(
                    UncleanLeaderElection::key,
                    one ->
                        situation.runningReplicas(one).stream()
                            .map(KafkaMember::name)
                            .collect(Collectors.joining(","))));
    return Optional.of(
        new Decision.Perform(
            new Step(
                KafkaSteps.ELECT,
                situation.brokers().orElseThrow().via(),
                candidates,
                "the replica with the highest leader epoch and end offset becomes the leader of "
                    + KafkaSituation.abbreviatePartitions(batch))));
  }

  private boolean hasOnlyReadyReplicas(PartitionState partition) {
    return situation.replicas(partition).filter(this::isReadyBroker).count()
        == partition.replicas().size();
  }

  private boolean isReadyBroker(KafkaMember member) {
    return situation.isReady(member) && situation.isRunningBroker(member);
  }

  private static List<String> names(List<PartitionState> partitions) {
    return partitions.stream().map(PartitionState::name).toList();
  }
}
