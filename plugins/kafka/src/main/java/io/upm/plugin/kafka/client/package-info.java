/** A small Kafka client for the node listeners, and the state that it reads. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.client;
