/**
 * Manages a {@code KafkaCluster}: the controller quorum, partition reassignment, and safe restarts.
 */
@NullMarked
package io.upm.plugin.kafka.cluster;

import org.jspecify.annotations.NullMarked;
