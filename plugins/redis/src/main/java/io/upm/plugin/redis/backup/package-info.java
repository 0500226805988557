/** Backs up RDB snapshots to an object store, and restores them. */
@NullMarked
package io.upm.plugin.redis.backup;

import org.jspecify.annotations.NullMarked;
