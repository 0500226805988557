package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.MetadataRequest;

/** Computes the lag of the consumer groups that this broker coordinates. */
record GroupLags(LocalNode node, Duration timeout) {
  /**
   * Returns the lag by group and topic. Returns nothing if a broker can't be queried, because a
   * partial sum would understate the lag.
   */
  Map<List<String>, Long> read() {
    try {
      return readAt(node.instance().identity().host());
    } catch (PluginException e) {
      return Map.of();
    }
  }

  /** Returns the lags of the groups of all live brokers. */
  Map<List<String>, Long> readCluster() {
    try (KafkaConnection wire = connect(node.instance().identity().host())) {
      MetadataResponseData cluster =
          wire.send(new MetadataRequest.Builder(List.<String>of(), false).build().data());
      var lags = new HashMap<List<String>, Long>();
      cluster.brokers().forEach(broker -> lags.putAll(readAt(broker.host())));
      return lags;
    }
  }

  private Map<List<String>, Long> readAt(String coordinator) {
    try (KafkaConnection wire = connect(coordinator)) {
      ListGroupsResponseData groups = wire.send(new ListGroupsRequestData());
      if (groups.groups().isEmpty()) {
        return Map.of();
      }
      OffsetFetchResponseData committed =
          wire.send(
              new OffsetFetchRequestData()
                  .setGroups(
                      groups.groups().stream()
                          .map(group ->
                              new OffsetFetchRequestGroup()
                                  .setGroupId(group.groupId())
                                  .setTopics(null))
                          .toList()),
              Errors.GROUP_ID_NOT_FOUND);
      Map<TopicPartition, Long> ends =
          endOffsets(
              wire,
              committed.groups().stream()
                  .flatMap(group -> group.topics().stream())
                  .map(topic -> topic.name())
                  .distinct()
                  .toList());
      var lags = new HashMap<List<String>, Long>();
      committed
          .groups()
          .forEach(group ->
              group
                  .topics()
                  .forEach(topic ->
                      topic
                          .partitions()
                          .forEach(one -> {
                            Long end =
                                ends.get(new TopicPartition(topic.name(), one.partitionIndex()));
                            if (end != null && one.committedOffset() >= 0) {
                              lags.merge(
                                  List.of(group.groupId(), topic.name()),
                                  Math.max(0, end - one.committedOffset()),
                                  Long::sum);
                            }
                          })));
      return lags;
    }
  }

  private Map<TopicPartition, Long> endOffsets(KafkaConnection wire, List<String> topics) {
    MetadataResponseData cluster =
        wire.send(
            new MetadataRequest.Builder(topics, false).build().data(),
            Errors.UNKNOWN_TOPIC_OR_PARTITION);
    var ends = new HashMap<TopicPartition, Long>();
    for (var broker : cluster.brokers()) {
      List<ListOffsetsTopic> led =
          cluster.topics().stream()
              .map(topic ->
                  new ListOffsetsTopic()
                      .setName(topic.name())
                      .setPartitions(
                          topic.partitions().stream()
                              .filter(one -> one.leaderId() == broker.nodeId())
                              .map(one ->
                                  new ListOffsetsPartition()
                                      .setPartitionIndex(one.partitionIndex())
                                      .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP))
                              .toList()))
              .filter(topic -> !topic.partitions().isEmpty())
              .toList();
      if (!led.isEmpty()) {
        try (KafkaConnection leader = connect(broker.host())) {
          ListOffsetsResponseData response =
              leader.send(
                  new ListOffsetsRequestData()
                      .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                      .setTopics(led));
          response
              .topics()
              .forEach(topic ->
                  topic
                      .partitions()
                      .forEach(one ->
                          ends.put(
                              new TopicPartition(topic.name(), one.partitionIndex()),
                              one.offset())));
        }
      }
    }
    return ends;
  }

  private KafkaConnection connect(String host) {
    return node.connect(host, KafkaEngine.REPLICATION.number(), timeout);
  }
}
