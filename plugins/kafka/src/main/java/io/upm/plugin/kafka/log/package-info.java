/** Reads and writes Kafka's files: partitions' segments, and the metadata log. */
@NullMarked
package io.upm.plugin.kafka.log;

import org.jspecify.annotations.NullMarked;
