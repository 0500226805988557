/** Metrics of the server and of consumer groups. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.metric;
