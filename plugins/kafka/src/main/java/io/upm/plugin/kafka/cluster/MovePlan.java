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

/**
 * Plans partition reassignments. The plan is recomputed from each observation, and any prefix of it
 * brings the cluster closer to the goal, so reassignment resumes after any interruption. It
 * balances replica counts, not bytes. Has no side effects.
 */
final class MovePlan {
  private static final int COPIES_OF_INTERNAL = 3;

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
  MovePlan(List<PartitionState> partitions, SortedMap<Integer, String> racks) {
    this.partitions = partitions;
    this.racks = racks;
    partitions.forEach(one -> count(one.topic(), one.target(), 1));
  }

  /** Returns the reassignments of the first stage that has any. Call it only once per instance. */
  List<Move> moves(int leastReplicas, boolean balance) {
    List<Move> moves =
        stage((topic, to) ->
            complete(
                topic,
                to,
                topic.startsWith("__")
                    ? Math.max(COPIES_OF_INTERNAL, leastReplicas)
                    : leastReplicas));
    if (moves.isEmpty() && balance) {
      moves = stage(this::even);
    }
    return moves.isEmpty() && balance ? stage((_, to) -> lead(to)) : moves;
  }

  /** Applies a change to each partition. During the change, the counts exclude that partition. */
  private List<Move> stage(BiConsumer<String, List<Integer>> change) {
    var moves = new ArrayList<Move>();
    for (PartitionState one : partitions) {
      if (one.target().size() <= racks.size() && !one.moves()) {
        var to = new ArrayList<>(one.target());
        count(one.topic(), to, -1);
        change.accept(one.topic(), to);
        count(one.topic(), to, 1);
        if (!to.equals(one.target())) {
          moves.add(new Move(one, List.copyOf(to)));
        }
      }
    }
    return moves;
  }

  /** Replaces replicas on brokers that are being removed, and adds missing replicas. */
  private void complete(String topic, List<Integer> to, int least) {
    for (int at = 0; at < to.size(); at++) {
      if (!racks.containsKey(to.get(at))) {
        to.remove(at);
        to.add(at, best(topic, to));
      }
    }
    while (to.size() < Math.min(least, racks.size())) {
      to.add(best(topic, to));
    }
  }

  /** Moves each replica to a better broker, and leaves it in place on a tie. */
  private void even(String topic, List<Integer> to) {
    for (int at = 0; at < to.size(); at++) {
      int present = to.remove(at);
      int best = best(topic, to);
      to.add(at, better(topic, to).compare(best, present) < 0 ? best : present);
    }
  }

  /** Changes only the order of the replicas, so no data is copied. */
  private void lead(List<Integer> to) {
    Collections.swap(
        to,
        0,
        to.indexOf(Collections.min(to, Comparator.comparing(id -> count(List.of(id, true))))));
  }

  private int best(String topic, List<Integer> others) {
    return racks.keySet().stream()
        .filter(id -> !others.contains(id))
        .min(better(topic, others))
        .orElseThrow();
  }

  /**
   * Prefers the rack with the fewest of the partition's other replicas, then the broker with the
   * fewest replicas of the topic, then the fewest overall.
   */
  private Comparator<Integer> better(String topic, List<Integer> others) {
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
  private void count(String topic, List<Integer> copies, int change) {
    for (int id : copies) {
      counts.merge(List.of(id), change, Integer::sum);
      counts.merge(List.of(id, topic), change, Integer::sum);
    }
    counts.merge(List.of(copies.getFirst(), true), change, Integer::sum);
  }
}
