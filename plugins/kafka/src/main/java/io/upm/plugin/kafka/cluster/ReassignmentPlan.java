package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.PartitionState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.ToIntBiFunction;

/**
 * Plans partition reassignments. The plan is recomputed from each observation, and any prefix of it
 * brings the cluster closer to the goal, so reassignment resumes after any interruption. It
 * balances replica counts, not bytes. Has no side effects.
 */
final class ReassignmentPlan {
  private static final int INTERNAL_REPLICATION_FACTOR = 3;

  /**
   * The reassignment of one partition.
   *
   * @param to the new replicas; the first is the preferred leader
   */
  record Move(PartitionState partition, List<Integer> to) {
    List<Integer> added() {
      return to.stream().filter(id -> !partition.replicas().contains(id)).toList();
    }
  }

  private final List<PartitionState> partitions;
  private final SortedMap<Integer, String> racks;
  private final Map<List<Object>, Integer> counts = new HashMap<>();

  /**
   * Prepares a plan.
   *
   * @param racks the racks of the remaining brokers, by broker id
   */
  ReassignmentPlan(List<PartitionState> partitions, SortedMap<Integer, String> racks) {
    this.partitions = partitions;
    this.racks = racks;
    partitions.forEach(partition -> count(partition.topic(), partition.targetReplicas(), 1));
  }

  /**
   * Returns the reassignments of the first stage that has any. Call it only once per instance.
   *
   * @param minReplicas the replicas that a partition needs, by its topic and its number of replicas
   */
  List<Move> moves(ToIntBiFunction<String, Integer> minReplicas, boolean balance) {
    List<Move> moves =
        stage((topic, to) ->
            replaceAndAddReplicas(
                topic,
                to,
                Math.max(
                    topic.matches(PartitionState.INTERNAL_TOPICS) ? INTERNAL_REPLICATION_FACTOR : 1,
                    minReplicas.applyAsInt(topic, to.size()))));
    if (moves.isEmpty() && balance) {
      moves = stage(this::balanceReplicas);
    }
    return moves.isEmpty() && balance ? stage((_, to) -> balancePreferredLeader(to)) : moves;
  }

  /** Applies a change to each partition. During the change, the counts exclude that partition. */
  private List<Move> stage(BiConsumer<String, List<Integer>> change) {
    var moves = new ArrayList<Move>();
    for (PartitionState partition : partitions) {
      if (partition.targetReplicas().size() <= racks.size() && !partition.moves()) {
        var to = new ArrayList<>(partition.targetReplicas());
        count(partition.topic(), to, -1);
        change.accept(partition.topic(), to);
        count(partition.topic(), to, 1);
        if (!to.equals(partition.targetReplicas())) {
          moves.add(new Move(partition, List.copyOf(to)));
        }
      }
    }
    return moves;
  }

  /** Replaces replicas on brokers that are being removed, and adds missing replicas. */
  private void replaceAndAddReplicas(String topic, List<Integer> to, int minReplicas) {
    for (int index = 0; index < to.size(); index++) {
      if (!racks.containsKey(to.get(index))) {
        to.remove(index);
        to.add(index, bestBroker(topic, to));
      }
    }
    while (to.size() < Math.min(minReplicas, racks.size())) {
      to.add(bestBroker(topic, to));
    }
  }

  /** Moves each replica to a better broker, and leaves it in place on a tie. */
  private void balanceReplicas(String topic, List<Integer> to) {
    for (int index = 0; index < to.size(); index++) {
      int current = to.remove(index);
      int best = bestBroker(topic, to);
      to.add(index, brokerOrder(topic, to).compare(best, current) < 0 ? best : current);
    }
  }

  /** Changes only the order of the replicas, so no data is copied. */
  private void balancePreferredLeader(List<Integer> to) {
    Collections.swap(
        to,
        0,
        to.indexOf(Collections.min(to, Comparator.comparing(id -> count(List.of(id, true))))));
  }

  private int bestBroker(String topic, List<Integer> others) {
    return racks.keySet().stream()
        .filter(id -> !others.contains(id))
        .min(brokerOrder(topic, others))
        .orElseThrow();
  }

  /**
   * Prefers the rack with the fewest of the partition's other replicas, then the broker with the
   * fewest replicas of the topic, then the fewest overall.
   */
  private Comparator<Integer> brokerOrder(String topic, List<Integer> others) {
    return Comparator.<Integer>comparingLong(id ->
            others.stream()
                .filter(other -> Objects.equals(racks.get(id), racks.get(other)))
                .count())
        .thenComparing(id -> count(List.of(id, topic)))
        .thenComparing(id -> count(List.of(id)));
  }

  private int count(List<Object> key) {
    return counts.getOrDefault(key, 0);
  }

  /** Updates the counts by broker, by broker and topic, and by preferred leader. */
  private void count(String topic, List<Integer> replicas, int change) {
    for (int id : replicas) {
      counts.merge(List.of(id), change, Integer::sum);
      counts.merge(List.of(id, topic), change, Integer::sum);
    }
    counts.merge(List.of(replicas.getFirst(), true), change, Integer::sum);
  }
}
