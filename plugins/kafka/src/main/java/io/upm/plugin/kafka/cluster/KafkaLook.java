package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.NodeAnswer;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What was seen of a cluster.
 *
 * @param agents what those say that aren't silent, by their units' names
 * @param quorum empty when no node reaches a leader
 * @param brokers empty then, too, and of controllers
 */
public record KafkaLook(
    Map<String, Health> agents,
    Map<String, Reading<NodeAnswer>> answers,
    Optional<QuorumState> quorum,
    Optional<BrokersState> brokers,
    Instant now) {}
