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
 * Which partitions go where. A plan is made anew from each look, and any beginning of it brings the
 * cluster nearer to its end: so moves go on after any interruption. Counts copies, not bytes. Pure.
 */
final class MovePlan {
  private static final int COPIES_OF_INTERNAL = 3;

  /**
   * @param to the first is the preferred leader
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
   * @param racks of the brokers that stay, by their ids
   */
  MovePlan(List<PartitionState> partitions, SortedMap<Integer, String> racks) {
    this.partitions = partitions;
    this.racks = racks;
    partitions.forEach(one -> count(one.topic(), one.target(), 1));
  }

  /** The moves of the first stage that has any. Can be asked once. */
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

  /** The change sees the counts without the partition that it is about. */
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

  /** Replaces copies on brokers that don't stay, and adds those that are missing. */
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

  /** Each copy goes to a better broker if there is one, and stays where that is just as good. */
  private void even(String topic, List<Integer> to) {
    for (int at = 0; at < to.size(); at++) {
      int present = to.remove(at);
      int best = best(topic, to);
      to.add(at, better(topic, to).compare(best, present) < 0 ? best : present);
    }
  }

  /** Changes only the order, for which nothing is copied. */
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

  /** Fewer of the other copies in its rack, then fewer of the topic, then fewer of all topics. */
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

  /** By broker, by broker and topic, and by broker as the preferred leader. */
  private void count(String topic, List<Integer> copies, int change) {
    for (int id : copies) {
      counts.merge(List.of(id), change, Integer::sum);
      counts.merge(List.of(id, topic), change, Integer::sum);
    }
    counts.merge(List.of(copies.getFirst(), true), change, Integer::sum);
  }
}
