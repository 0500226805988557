package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaResults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.protocol.types.SchemaException;

/**
 * A consumer group, as its coordinator knows it.
 *
 * @param assigned the partitions that its members read. They are unknown during a rebalance, and
 *     for groups with the Streams protocol
 */
record ConsumerGroup(
    String id,
    boolean hasMembers,
    Set<TopicPartition> assigned,
    Map<TopicPartition, Long> committed) {

  /** Returns one result for each listed group, except for those whose offsets can't be read. */
  static List<ConsumerGroup> read(KafkaConnection wire, Collection<GroupListing> listed) {
    var allTopics = new ListConsumerGroupOffsetsSpec();
    ListConsumerGroupOffsetsResult offsets =
        wire.admin()
            .listConsumerGroupOffsets(
                listed.stream().collect(Collectors.toMap(GroupListing::groupId, _ -> allTopics)),
                new ListConsumerGroupOffsetsOptions().timeoutMs(wire.millisLeft()));
    Map<String, KafkaFuture<ConsumerGroupDescription>> descriptions = describeLive(wire, listed);
    var groups = new ArrayList<ConsumerGroup>();
    for (GroupListing group : listed) {
      String id = group.groupId();
      Set<TopicPartition> assigned =
          Optional.ofNullable(descriptions.get(id))
              .flatMap(KafkaResults::awaitIfAvailable)
              .map(ConsumerGroup::assignedPartitions)
              .orElse(Set.of());
      awaitOffsets(offsets.partitionsToOffsetAndMetadata(id))
          .ifPresent(committed ->
              groups.add(new ConsumerGroup(id, hasMembers(group), assigned, committed)));
    }
    return groups;
  }

  Stream<String> topics() {
    return Stream.concat(assigned.stream(), committed.keySet().stream())
        .map(TopicPartition::topic)
        .distinct();
  }

  private static boolean hasMembers(GroupListing group) {
    GroupState state = group.groupState().orElse(GroupState.UNKNOWN);
    return state != GroupState.EMPTY && state != GroupState.DEAD;
  }

  /** A share group, and a group that has just been deleted, have no offsets. */
  private static Optional<Map<TopicPartition, Long>> awaitOffsets(
      KafkaFuture<Map<TopicPartition, OffsetAndMetadata>> result) {
    Optional<Throwable> failure = KafkaResults.awaitFailure(result);
    if (failure.isPresent()) {
      return failure.filter(GroupIdNotFoundException.class::isInstance).map(_ -> Map.of());
    }
    var committed = new HashMap<TopicPartition, Long>();
    KafkaResults.await(result)
        .forEach((partition, offset) -> {
          if (offset != null) {
            committed.put(partition, offset.offset());
          }
        });
    return Optional.of(committed);
  }

  /**
   * A client writes its group's assignment, so that may be anything. The admin client then fails
   * all groups of the request, so these are described again one by one.
   */
  private static Map<String, KafkaFuture<ConsumerGroupDescription>> describeLive(
      KafkaConnection wire, Collection<GroupListing> listed) {
    List<String> ids =
        listed.stream()
            .filter(group -> hasMembers(group) && group.protocol().equals("consumer"))
            .map(GroupListing::groupId)
            .toList();
    var descriptions = new HashMap<>(describe(wire, ids));
    for (var batched : Map.copyOf(descriptions).entrySet()) {
      if (KafkaResults.awaitFailure(batched.getValue()).orElse(null) instanceof SchemaException) {
        descriptions.putAll(describe(wire, List.of(batched.getKey())));
      }
    }
    return descriptions;
  }

  private static Map<String, KafkaFuture<ConsumerGroupDescription>> describe(
      KafkaConnection wire, List<String> ids) {
    var options = new DescribeConsumerGroupsOptions().timeoutMs(wire.millisLeft());
    return wire.admin().describeConsumerGroups(ids, options).describedGroups();
  }

  private static Set<TopicPartition> assignedPartitions(ConsumerGroupDescription group) {
    return group.members().stream()
        .flatMap(member -> member.assignment().topicPartitions().stream())
        .collect(Collectors.toSet());
  }
}
