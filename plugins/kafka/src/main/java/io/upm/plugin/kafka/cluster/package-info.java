/** The kind {@code KafkaCluster}: voters, moves of partitions, and who can be spared. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.cluster;
