package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.log.TopicMetadata.Partition;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Assigns restored partitions to brokers, alike on each of them. A partition keeps its brokers if
 * they all exist, because its size and its zones suited them. Has no side effects.
 */
final class ReplicaAssignment {
  private final List<Integer> brokers;
  private int nextBroker;

  ReplicaAssignment(Collection<Integer> brokers) {
    this.brokers = brokers.stream().sorted().toList();
  }

  /** Call it for the partitions in the same order on all brokers. */
  List<Integer> replicasOf(Partition partition) {
    List<Integer> original = partition.targetReplicas();
    if (brokers.containsAll(original)) {
      return original;
    }
    int first = nextBroker++;
    return IntStream.range(0, Math.min(original.size(), brokers.size()))
        .mapToObj(index -> brokers.get((first + index) % brokers.size()))
        .toList();
  }
}
