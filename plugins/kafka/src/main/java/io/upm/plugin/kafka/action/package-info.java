/** Actions that the agent runs on its Kafka node: cluster membership, topics and users. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.action;
