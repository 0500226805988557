package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.LogOffsets;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.client.Signals;
import io.upm.plugin.kafka.config.KafkaSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * Chooses the name of a recovered topic, and keeps clients from it. The topic gets its own name if
 * that is free. Clients and Databases recreate a deleted topic at once, so one that has never had a
 * record is replaced. Otherwise the recovered topic gets another name.
 */
record RecoveredName(LocalNode node, KafkaConnection wire, String id, InstantSource clock) {
  private static final int MAX_LENGTH = 249;
  private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(20);

  /** Returns the name that an earlier attempt has chosen, or chooses one. */
  String claim(String original) {
    var signals = new Signals(wire);
    Optional<Signal> chosen =
        signals.read().stream().filter(one -> one.is(Signal.Kind.TARGET, id)).findFirst();
    if (chosen.isPresent()) {
      return chosen.get().details().getFirst();
    }
    var guard = new ImportGuard(wire, id);
    guard.lift();
    String name = original;
    if (!tryToFree(original, guard)) {
      guard.lift();
      name = copyName(original, ImportedTopics.existingNames(wire));
      guard.raise(name, clock.instant());
    }
    signals.raise(Signal.of(Signal.Kind.TARGET, id, clock.instant(), name));
    return name;
  }

  /** A topic in use is not guarded, because that would interrupt its producers. */
  private boolean tryToFree(String topic, ImportGuard guard) {
    boolean isGuarded =
        KafkaSettings.requiresSasl(KafkaSettings.read(node.instance().layout().config()));
    List<PartitionState> partitions = PartitionState.readTopic(wire, topic);
    if (!partitions.isEmpty() && !(isGuarded && isEmpty(partitions))) {
      return false;
    }
    guard.raise(topic, clock.instant());
    partitions = PartitionState.readTopic(wire, topic);
    if (partitions.isEmpty()) {
      return true;
    }
    awaitGuardOnAllBrokers();
    if (!isGuarded || !isEmpty(partitions)) {
      return false;
    }
    KafkaResults.await(wire.admin().deleteTopics(List.of(topic)).all());
    return true;
  }

  private boolean isEmpty(List<PartitionState> partitions) {
    return partitions.stream().allMatch(one -> one.leader() >= 0)
        && LogOffsets.HIGH_WATERMARK
            .ofAll(
                wire,
                partitions.stream()
                    .map(one -> new TopicPartition(one.topic(), one.index()))
                    .toList())
            .values()
            .stream()
            .allMatch(end -> end == 0);
  }

  private void awaitGuardOnAllBrokers() {
    for (var broker : KafkaResults.await(wire.admin().describeCluster().nodes())) {
      try (KafkaConnection other = node.connect(broker.host(), broker.port(), BROKER_TIMEOUT)) {
        PartitionState.awaitMetadata(other);
      }
    }
  }

  /** Kafka refuses names that differ only in dots and underscores. */
  static String copyName(String original, Set<String> existing) {
    Set<String> taken =
        existing.stream().map(name -> name.replace('.', '_')).collect(Collectors.toSet());
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> number == 1 ? "_recovered" : "_recovered_" + number)
        .map(suffix ->
            original.substring(0, Math.min(original.length(), MAX_LENGTH - suffix.length()))
                + suffix)
        .filter(name -> !taken.contains(name.replace('.', '_')))
        .findFirst()
        .orElseThrow();
  }
}
