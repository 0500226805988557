/** Runs a Kafka node under the agent: volumes, start, probe, passwords and dynamic parameters. */
@NullMarked
package io.upm.plugin.kafka.engine;

import org.jspecify.annotations.NullMarked;
