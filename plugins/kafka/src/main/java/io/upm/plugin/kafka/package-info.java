/** Kafka in KRaft mode. */
@NullMarked
package io.upm.plugin.kafka;

import org.jspecify.annotations.NullMarked;
