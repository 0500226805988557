/** Manages a Redis source and its replicas. DESIGN.md describes the algorithms. */
@NullMarked
package io.upm.plugin.redis.replication;

import org.jspecify.annotations.NullMarked;
