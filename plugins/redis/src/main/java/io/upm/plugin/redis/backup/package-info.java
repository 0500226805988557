/** Backs up RDB snapshots to an object store, and restores them. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.backup;
