/** A small Kafka client for the node listeners, and the state that it reads. */
@NullMarked
package io.upm.plugin.kafka.client;

import org.jspecify.annotations.NullMarked;
