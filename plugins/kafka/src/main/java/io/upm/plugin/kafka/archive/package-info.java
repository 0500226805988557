/** The continuous archive of a cluster's partitions, and its stored format. */
@NullMarked
package io.upm.plugin.kafka.archive;

import org.jspecify.annotations.NullMarked;
