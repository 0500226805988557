/**
 * Manages a {@code KafkaCluster}: the controller quorum, partition reassignment, and safe restarts.
 */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.cluster;
