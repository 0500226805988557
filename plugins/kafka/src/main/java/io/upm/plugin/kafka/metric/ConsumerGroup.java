package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.client.KafkaConnection;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;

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
  private static final String CONSUMER = "consumer";

  /** Reads the groups that a broker coordinates. */
  static List<ConsumerGroup> readAll(KafkaConnection wire) {
    List<ListedGroup> groups =
        wire.<ListGroupsResponseData>send(new ListGroupsRequestData()).groups();
    if (groups.isEmpty()) {
      return List.of();
    }
    Map<String, Map<TopicPartition, Long>> committed = readOffsets(wire, groups);
    var assigned = new HashMap<String, Set<TopicPartition>>();
    assigned.putAll(readClassicAssignments(wire, liveIds(groups, "classic")));
    assigned.putAll(readAssignments(wire, liveIds(groups, CONSUMER)));
    return groups.stream()
        .map(group ->
            new ConsumerGroup(
                group.groupId(),
                hasMembers(group),
                assigned.getOrDefault(group.groupId(), Set.of()),
                committed.getOrDefault(group.groupId(), Map.of())))
        .toList();
  }

  Stream<String> topics() {
    return Stream.concat(assigned.stream(), committed.keySet().stream())
        .map(TopicPartition::topic)
        .distinct();
  }

  private static boolean hasMembers(ListedGroup group) {
    return !group.groupState().matches("(?i)empty|dead");
  }

  private static List<String> liveIds(List<ListedGroup> groups, String type) {
    return groups.stream()
        .filter(group -> hasMembers(group) && group.protocolType().equals(CONSUMER))
        .filter(group -> group.groupType().equalsIgnoreCase(type))
        .map(ListedGroup::groupId)
        .toList();
  }

  private static Map<String, Map<TopicPartition, Long>> readOffsets(
      KafkaConnection wire, List<ListedGroup> groups) {
    var request = new OffsetFetchRequestData();
    for (ListedGroup group : groups) {
      request
          .groups()
          .add(new OffsetFetchRequestGroup().setGroupId(group.groupId()).setTopics(null));
    }
    OffsetFetchResponseData response = wire.send(request, Errors.GROUP_ID_NOT_FOUND);
    var all = new HashMap<String, Map<TopicPartition, Long>>();
    for (var group : response.groups()) {
      var offsets = new HashMap<TopicPartition, Long>();
      for (var topic : group.topics()) {
        for (var one : topic.partitions()) {
          if (one.committedOffset() >= 0) {
            offsets.put(
                new TopicPartition(topic.name(), one.partitionIndex()), one.committedOffset());
          }
        }
      }
      all.put(group.groupId(), offsets);
    }
    return all;
  }

  private static Map<String, Set<TopicPartition>> readAssignments(
      KafkaConnection wire, List<String> ids) {
    if (ids.isEmpty()) {
      return Map.of();
    }
    ConsumerGroupDescribeResponseData response =
        wire.send(
            new ConsumerGroupDescribeRequestData().setGroupIds(ids), Errors.GROUP_ID_NOT_FOUND);
    var all = new HashMap<String, Set<TopicPartition>>();
    for (var group : response.groups()) {
      var partitions = new HashSet<TopicPartition>();
      for (var member : group.members()) {
        for (var topic : member.assignment().topicPartitions()) {
          topic
              .partitions()
              .forEach(at -> partitions.add(new TopicPartition(topic.topicName(), at)));
        }
      }
      all.put(group.groupId(), partitions);
    }
    return all;
  }

  private static Map<String, Set<TopicPartition>> readClassicAssignments(
      KafkaConnection wire, List<String> ids) {
    if (ids.isEmpty()) {
      return Map.of();
    }
    DescribeGroupsResponseData response =
        wire.send(new DescribeGroupsRequestData().setGroups(ids), Errors.GROUP_ID_NOT_FOUND);
    var all = new HashMap<String, Set<TopicPartition>>();
    for (var group : response.groups()) {
      var partitions = new HashSet<TopicPartition>();
      group
          .members()
          .forEach(member -> partitions.addAll(parseAssignment(member.memberAssignment())));
      all.put(group.groupId(), partitions);
    }
    return all;
  }

  /**
   * A client has written these bytes, so they may be anything. After the version number, every
   * version starts with the fields of version 0.
   */
  static Set<TopicPartition> parseAssignment(byte[] bytes) {
    try {
      var reader = new ByteBufferAccessor(ByteBuffer.wrap(bytes).position(Short.BYTES));
      var partitions = new HashSet<TopicPartition>();
      for (var topic : new ConsumerProtocolAssignment(reader, (short) 0).assignedPartitions()) {
        topic.partitions().forEach(at -> partitions.add(new TopicPartition(topic.topic(), at)));
      }
      return partitions;
    } catch (RuntimeException malformed) {
      return Set.of();
    }
  }
}
