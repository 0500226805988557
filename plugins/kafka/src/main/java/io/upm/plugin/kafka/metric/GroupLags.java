package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.metric.PartitionLag.OffsetRange;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.MetadataRequest;

/**
 * Reads the lag of consumer groups. A partition or a broker that doesn't answer affects only its
 * own part of the result. Committed offsets are read before the logs' ends, so that a valid offset
 * never seems to be beyond the end.
 *
 * @param timeout for each connection
 */
record GroupLags(LocalNode node, Duration timeout) {
  /** The lags of a cluster's groups. It is incomplete if a coordinator is unavailable. */
  record ClusterLags(List<PartitionLag> lags, boolean isComplete) {}

  /** Returns the lags of the groups that this broker coordinates. */
  List<PartitionLag> read() {
    return lagsOf(groupsAt(ownHost()), Set.of());
  }

  ClusterLags readCluster() {
    MetadataResponseData cluster = metadata(List.of(Topic.GROUP_METADATA_TOPIC_NAME));
    var groups = new HashMap<String, ConsumerGroup>();
    var silentBrokers = new HashSet<Integer>();
    for (var broker : cluster.brokers()) {
      try {
        groupsAt(broker.host()).forEach(group -> groups.put(group.id(), group));
      } catch (PluginException e) {
        silentBrokers.add(broker.nodeId());
      }
    }
    boolean isComplete =
        cluster.topics().stream()
            .flatMap(topic -> topic.partitions().stream())
            .allMatch(one -> one.leaderId() >= 0 && !silentBrokers.contains(one.leaderId()));
    return new ClusterLags(lagsOf(List.copyOf(groups.values()), silentBrokers), isComplete);
  }

  private List<ConsumerGroup> groupsAt(String coordinator) {
    try (KafkaConnection wire = connect(coordinator)) {
      return ConsumerGroup.readAll(wire);
    }
  }

  private List<PartitionLag> lagsOf(List<ConsumerGroup> groups, Set<Integer> silentBrokers) {
    List<String> topics = groups.stream().flatMap(ConsumerGroup::topics).distinct().toList();
    if (topics.isEmpty()) {
      return List.of();
    }
    MetadataResponseData cluster = metadata(topics);
    var logs = new HashMap<TopicPartition, OffsetRange>();
    for (var broker : cluster.brokers()) {
      if (!silentBrokers.contains(broker.nodeId())) {
        logs.putAll(logsAt(broker.host(), ledBy(broker.nodeId(), cluster)));
      }
    }
    var lags = new ArrayList<PartitionLag>();
    for (ConsumerGroup group : groups) {
      for (String topic : group.topics().toList()) {
        var described = cluster.topics().find(topic);
        int partitions = described == null ? 0 : described.partitions().size();
        for (int index = 0; index < partitions; index++) {
          var partition = new TopicPartition(topic, index);
          lags.add(new PartitionLag(group, partition, Optional.ofNullable(logs.get(partition))));
        }
      }
    }
    return lags;
  }

  /** A topic with an error has no partitions, and a partition with an error may have no leader. */
  private MetadataResponseData metadata(List<String> topics) {
    try (KafkaConnection wire = connect(ownHost())) {
      return wire.send(new MetadataRequest.Builder(topics, false).build().data(), Errors.values());
    }
  }

  private static List<ListOffsetsTopic> ledBy(int broker, MetadataResponseData cluster) {
    return cluster.topics().stream()
        .map(topic ->
            new ListOffsetsTopic()
                .setName(topic.name())
                .setPartitions(
                    topic.partitions().stream()
                        .filter(one -> one.leaderId() == broker)
                        .map(one ->
                            new ListOffsetsPartition().setPartitionIndex(one.partitionIndex()))
                        .toList()))
        .filter(topic -> !topic.partitions().isEmpty())
        .toList();
  }

  private Map<TopicPartition, OffsetRange> logsAt(String leader, List<ListOffsetsTopic> topics) {
    if (topics.isEmpty()) {
      return Map.of();
    }
    try (KafkaConnection wire = connect(leader)) {
      Map<TopicPartition, Long> starts =
          offsets(wire, topics, ListOffsetsRequest.EARLIEST_TIMESTAMP);
      Map<TopicPartition, Long> ends = offsets(wire, topics, ListOffsetsRequest.LATEST_TIMESTAMP);
      var logs = new HashMap<TopicPartition, OffsetRange>();
      starts.forEach((partition, start) -> {
        Long end = ends.get(partition);
        if (end != null) {
          logs.put(partition, new OffsetRange(start, end));
        }
      });
      return logs;
    } catch (PluginException e) {
      // Its partitions are reported as unavailable.
      return Map.of();
    }
  }

  private static Map<TopicPartition, Long> offsets(
      KafkaConnection wire, List<ListOffsetsTopic> topics, long timestamp) {
    topics.forEach(topic -> topic.partitions().forEach(one -> one.setTimestamp(timestamp)));
    ListOffsetsResponseData response =
        wire.send(
            new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setTopics(topics),
            Errors.values());
    var offsets = new HashMap<TopicPartition, Long>();
    for (var topic : response.topics()) {
      for (var one : topic.partitions()) {
        if (one.errorCode() == Errors.NONE.code()) {
          offsets.put(new TopicPartition(topic.name(), one.partitionIndex()), one.offset());
        }
      }
    }
    return offsets;
  }

  private String ownHost() {
    return node.instance().identity().host();
  }

  private KafkaConnection connect(String host) {
    return node.connect(host, KafkaEngine.REPLICATION.number(), timeout);
  }
}
