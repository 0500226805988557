/** Metrics of the server and of consumer groups. */
@NullMarked
package io.upm.plugin.kafka.metric;

import org.jspecify.annotations.NullMarked;
