/** Restores a cluster, or one topic, from a backup and the archive. */
@NullMarked
package io.upm.plugin.kafka.restore;

import org.jspecify.annotations.NullMarked;
