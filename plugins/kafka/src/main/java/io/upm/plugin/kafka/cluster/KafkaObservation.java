package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The state that was read from a Kafka cluster.
 *
 * @param agents the health reports of the agents that answer, by Unit name
 * @param quorum empty if no node is connected to an active controller
 * @param brokers empty in that case too, and for a set of dedicated controllers
 */
public record KafkaObservation(
    Map<String, Health> agents,
    Map<String, Reading<KafkaNodeState>> answers,
    Optional<QuorumState> quorum,
    Optional<BrokersState> brokers,
    Instant now) {}
