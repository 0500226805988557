package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Map;

/**
 * What one reconcile has read.
 *
 * @param joined the details that the topology of {@code spec.joins} reports about the cluster
 */
public record ElasticsearchObservation(
    Map<String, Health> agents,
    Map<String, Reading<LocalClusterState>> states,
    Reading<ClusterState> clusterState,
    Map<String, Object> joined,
    Instant now) {}
