/** Actions that the agent runs on its Kafka node: cluster membership, topics and users. */
@NullMarked
package io.upm.plugin.kafka.action;

import org.jspecify.annotations.NullMarked;
