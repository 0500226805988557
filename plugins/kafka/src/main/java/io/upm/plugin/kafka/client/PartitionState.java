package io.upm.plugin.kafka.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A partition and its replicas, by broker id.
 *
 * @param leader negative if it has none
 * @param replicas including those being added or removed by a reassignment; the first is the
 *     preferred leader
 */
public record PartitionState(
    String topic,
    int index,
    int leader,
    List<Integer> replicas,
    List<Integer> inSync,
    List<Integer> adding,
    List<Integer> removing) {
  /** Matches the names of the topics that Kafka creates for itself. */
  public static final String INTERNAL_TOPICS =
      "__(consumer_offsets|transaction_state|share_group_state|cluster_metadata|remote_log_metadata)";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * Reads the matching partitions, with metadata at least as new as the controller's at the start
   * of the call. Reassignments are listed before and after, because a partition that is being
   * reassigned seems to have more replicas.
   */
  public static List<PartitionState> read(KafkaConnection wire, Predicate<PartitionState> filter) {
    return read(wire, new DescribeTopicPartitionsRequestData(), filter);
  }

  /**
   * Reads one topic's partitions without listing other topics. Returns none if the topic doesn't
   * exist.
   */
  public static List<PartitionState> readTopic(KafkaConnection wire, String topic) {
    var request = new DescribeTopicPartitionsRequestData();
    request.topics().add(new DescribeTopicPartitionsRequestData.TopicRequest().setName(topic));
    return read(wire, request, _ -> true);
  }

  private static List<PartitionState> read(
      KafkaConnection wire,
      DescribeTopicPartitionsRequestData request,
      Predicate<PartitionState> filter) {
    Map<String, OngoingPartitionReassignment> moves = moves(wire);
    awaitMetadata(wire);
    var found = new ArrayList<PartitionState>();
    do {
      DescribeTopicPartitionsResponseData page =
          wire.send(request, Errors.LEADER_NOT_AVAILABLE, Errors.UNKNOWN_TOPIC_OR_PARTITION);
      page.topics()
          .forEach(topic ->
              topic.partitions().stream()
                  .map(one ->
                      new PartitionState(
                          topic.name(),
                          one.partitionIndex(),
                          one.leaderId(),
                          one.replicaNodes(),
                          one.isrNodes(),
                          List.of(),
                          List.of()))
                  .filter(filter)
                  .forEach(found::add));
      var next = page.nextCursor();
      request.setCursor(
          next == null
              ? null
              : new DescribeTopicPartitionsRequestData.Cursor()
                  .setTopicName(next.topicName())
                  .setPartitionIndex(next.partitionIndex()));
    } while (request.cursor() != null);
    moves.putAll(moves(wire));
    return found.stream().map(one -> one.withReassignment(moves.get(one.name()))).toList();
  }

  /** Waits until the broker has applied all metadata that is committed now. */
  public static void awaitMetadata(KafkaConnection wire) {
    long committed = QuorumState.read(wire).committed();
    while (appliedMetadata(wire) < committed) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** Returns the offset after the last metadata record that the broker has applied. */
  public static long appliedMetadata(KafkaConnection wire) {
    // It reports that record's offset as the finalized features epoch.
    return KafkaNodeState.versions(wire).finalizedFeaturesEpoch() + 1;
  }

  private static Map<String, OngoingPartitionReassignment> moves(KafkaConnection wire) {
    ListPartitionReassignmentsResponseData response =
        wire.send(
            new ListPartitionReassignmentsRequestData().setTimeoutMs(KafkaConnection.TIMEOUT_MS));
    var moves = new HashMap<String, OngoingPartitionReassignment>();
    response
        .topics()
        .forEach(topic ->
            topic
                .partitions()
                .forEach(one -> moves.put(topic.name() + "-" + one.partitionIndex(), one)));
    return moves;
  }

  private PartitionState withReassignment(@Nullable OngoingPartitionReassignment move) {
    return move == null
        ? this
        : new PartitionState(
            topic, index, leader, replicas, inSync, move.addingReplicas(), move.removingReplicas());
  }

  public String name() {
    return topic + "-" + index;
  }

  public boolean moves() {
    return !adding.isEmpty() || !removing.isEmpty();
  }

  /** The replicas after the reassignment. */
  public List<Integer> targetReplicas() {
    return replicas.stream().filter(id -> !removing.contains(id)).toList();
  }

  /** Whether the broker has a replica that should be in the ISR, but is not. */
  public boolean isOutOfSyncOn(int id) {
    return leader >= 0
        && targetReplicas().contains(id)
        && !inSync.contains(id)
        && !adding.contains(id);
  }
}
