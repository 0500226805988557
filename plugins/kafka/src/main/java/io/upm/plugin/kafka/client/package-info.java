/** Kafka's protocol at the ports for nodes, and what is read by it. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.client;
