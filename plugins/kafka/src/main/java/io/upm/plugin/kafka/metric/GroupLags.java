package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.metric.PartitionLag.OffsetRange;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;

/**
 * Reads the lag of consumer groups. A partition or a broker that doesn't answer affects only its
 * own part of the result. Committed offsets are read before the logs' ends, so that a valid offset
 * never seems to be beyond the end.
 *
 * @param timeout for all requests together
 */
record GroupLags(LocalNode node, Duration timeout) {
  /** The lags of a cluster's groups. It is incomplete if a coordinator is unavailable. */
  record ClusterLags(List<PartitionLag> lags, boolean isComplete) {}

  /** Leaves a part of the agent's time limit for returning what has been read. */
  static GroupLags within(Duration limit, LocalNode node) {
    return new GroupLags(node, limit.minus(limit.dividedBy(6)));
  }

  /** Returns the lags of the groups that this broker coordinates. */
  List<PartitionLag> read() {
    try (KafkaConnection wire = connect()) {
      List<GroupListing> listed = listCoordinatedGroups(wire);
      if (listed.isEmpty()) {
        return List.of();
      }
      List<ConsumerGroup> groups = ConsumerGroup.read(wire, listed);
      if (groups.size() < listed.size()) {
        throw PluginException.retryable("the offsets of a consumer group can't be read", null);
      }
      return lagsOf(wire, groups);
    }
  }

  ClusterLags readCluster() {
    try (KafkaConnection wire = connect()) {
      boolean allCoordinated =
          describePartitions(wire, List.of(Topic.GROUP_METADATA_TOPIC_NAME)).values().stream()
              .flatMap(List::stream)
              .allMatch(GroupLags::hasLeader);
      // A broker that hangs must leave time for the others.
      ListGroupsResult listing =
          wire.admin().listGroups(new ListGroupsOptions().timeoutMs(wire.millisLeft() / 2));
      Collection<GroupListing> listed = KafkaResults.await(listing.valid());
      List<ConsumerGroup> groups = ConsumerGroup.read(wire, listed);
      return new ClusterLags(
          lagsOf(wire, groups),
          allCoordinated
              && KafkaResults.await(listing.errors()).isEmpty()
              && groups.size() == listed.size());
    }
  }

  /** The admin client can only list the groups of all brokers. */
  private static List<GroupListing> listCoordinatedGroups(KafkaConnection wire) {
    ListGroupsResponseData response = wire.send(new ListGroupsRequestData());
    return response.groups().stream()
        .map(group ->
            new GroupListing(
                group.groupId(),
                Optional.of(GroupType.parse(group.groupType())),
                group.protocolType(),
                Optional.of(GroupState.parse(group.groupState()))))
        .toList();
  }

  private static List<PartitionLag> lagsOf(KafkaConnection wire, List<ConsumerGroup> groups) {
    Map<String, List<TopicPartitionInfo>> topics =
        describePartitions(
            wire, groups.stream().flatMap(ConsumerGroup::topics).distinct().toList());
    Map<TopicPartition, OffsetRange> logs = readLogs(wire, topics);
    var lags = new ArrayList<PartitionLag>();
    for (ConsumerGroup group : groups) {
      for (String topic : group.topics().toList()) {
        for (TopicPartitionInfo one : topics.getOrDefault(topic, List.of())) {
          var partition = new TopicPartition(topic, one.partition());
          lags.add(new PartitionLag(group, partition, Optional.ofNullable(logs.get(partition))));
        }
      }
    }
    return lags;
  }

  /** Leaves out topics that don't exist. A client can put any name into its assignment. */
  private static Map<String, List<TopicPartitionInfo>> describePartitions(
      KafkaConnection wire, List<String> topics) {
    var partitions = new HashMap<String, List<TopicPartitionInfo>>();
    wire.admin()
        .describeTopics(
            topics.stream().filter(Topic::isValid).toList(),
            new DescribeTopicsOptions().timeoutMs(wire.millisLeft()))
        .topicNameValues()
        .forEach((topic, result) -> {
          if (KafkaResults.awaitTolerating(result, UnknownTopicOrPartitionException.class)) {
            partitions.put(topic, KafkaResults.await(result).partitions());
          }
        });
    return partitions;
  }

  /** Skips partitions without a leader, for which the admin client would wait until its timeout. */
  private static Map<TopicPartition, OffsetRange> readLogs(
      KafkaConnection wire, Map<String, List<TopicPartitionInfo>> topics) {
    var online = new ArrayList<TopicPartition>();
    topics.forEach((topic, partitions) ->
        partitions.stream()
            .filter(GroupLags::hasLeader)
            .forEach(one -> online.add(new TopicPartition(topic, one.partition()))));
    ListOffsetsResult starts = listOffsets(wire, online, OffsetSpec.earliest());
    ListOffsetsResult ends = listOffsets(wire, online, OffsetSpec.latest());
    var logs = new HashMap<TopicPartition, OffsetRange>();
    for (TopicPartition partition : online) {
      var start = KafkaResults.awaitIfAvailable(starts.partitionResult(partition));
      var end = KafkaResults.awaitIfAvailable(ends.partitionResult(partition));
      if (start.isPresent() && end.isPresent()) {
        // The start may have been read last, after records were deleted.
        long endOffset = end.get().offset();
        logs.put(partition, new OffsetRange(Math.min(start.get().offset(), endOffset), endOffset));
      }
    }
    return logs;
  }

  private static ListOffsetsResult listOffsets(
      KafkaConnection wire, List<TopicPartition> partitions, OffsetSpec position) {
    return wire.admin()
        .listOffsets(
            partitions.stream().collect(Collectors.toMap(one -> one, _ -> position)),
            new ListOffsetsOptions().timeoutMs(wire.millisLeft()));
  }

  private static boolean hasLeader(TopicPartitionInfo partition) {
    return partition.leader() != null && !partition.leader().isEmpty();
  }

  private KafkaConnection connect() {
    return node.connect(
        node.instance().identity().host(), KafkaEngine.REPLICATION.number(), timeout);
  }
}
