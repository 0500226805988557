package io.upm.plugin.kafka.client;

import io.upm.spi.PluginException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;

/**
 * The state that a node reported about itself and its cluster.
 *
 * @param live the ids of the live brokers or, from a controller, of the controllers
 * @param supported the highest {@code metadata.version} that it supports
 * @param finalized the {@code metadata.version} that the cluster uses
 * @param quorum empty if it is not the active controller and can't reach it
 */
public record KafkaNodeState(
    String clusterId,
    Set<Integer> live,
    int supported,
    int finalized,
    Optional<QuorumState> quorum) {
  public static final String METADATA_VERSION = "metadata.version";

  public static KafkaNodeState read(KafkaConnection wire, boolean broker) {
    DescribeClusterResponseData clusterId =
        wire.send(new DescribeClusterRequestData().setEndpointType((byte) (broker ? 1 : 2)));
    ApiVersionsResponseData versions = versions(wire);
    var finalized = versions.finalizedFeatures().find(METADATA_VERSION);
    return new KafkaNodeState(
        clusterId.clusterId(),
        idsOf(clusterId),
        versions.supportedFeatures().find(METADATA_VERSION).maxVersion(),
        finalized == null ? 0 : finalized.maxVersionLevel(),
        quorum(wire));
  }

  /** Returns the ids of the brokers that aren't fenced. */
  public static Set<Integer> liveBrokers(KafkaConnection wire) {
    return idsOf(wire.send(new DescribeClusterRequestData()));
  }

  private static Set<Integer> idsOf(DescribeClusterResponseData cluster) {
    return cluster.brokers().stream()
        .map(DescribeClusterBroker::brokerId)
        .collect(Collectors.toSet());
  }

  static ApiVersionsResponseData versions(KafkaConnection wire) {
    return wire.send(
        new ApiVersionsRequestData().setClientSoftwareName("upm").setClientSoftwareVersion("1"));
  }

  private static Optional<QuorumState> quorum(KafkaConnection wire) {
    try {
      return Optional.of(QuorumState.read(wire));
    } catch (PluginException e) {
      return Optional.empty();
    }
  }
}
