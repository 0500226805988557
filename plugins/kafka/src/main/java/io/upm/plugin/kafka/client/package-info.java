/**
 * Connections to the node listeners, Kafka's admin client for them, and the state that they read.
 */
@NullMarked
package io.upm.plugin.kafka.client;

import org.jspecify.annotations.NullMarked;
