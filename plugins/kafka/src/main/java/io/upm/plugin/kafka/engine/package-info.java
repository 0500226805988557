/** Runs a Kafka node under the agent: volumes, start, probe, passwords and dynamic parameters. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.engine;
