/** Takes, checks and deletes the backups that the archive continues. */
@NullMarked
package io.upm.plugin.kafka.backup;

import org.jspecify.annotations.NullMarked;
