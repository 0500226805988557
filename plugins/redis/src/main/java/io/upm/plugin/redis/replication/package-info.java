/** Manages a Redis source and its replicas. DESIGN.md describes the algorithms. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.replication;
