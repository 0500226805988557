package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Map;

/**
 * What one reconciliation has read from the agents and the nodes.
 *
 * @param agents the health that each unit's agent reports
 * @param states the cluster state that each node has applied locally
 * @param joined the status details of the ElasticsearchCluster that {@code spec.joins} names
 */
public record ElasticsearchObservation(
    Map<String, Health> agents,
    Map<String, Reading<LocalClusterState>> states,
    Reading<ClusterState> clusterState,
    Map<String, Object> joined,
    Instant now) {}
