/** Kafka in KRaft mode. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka;
