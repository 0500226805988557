/** Manages a Redis Cluster, its shards and their hash slots. DESIGN.md describes the algorithms. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.cluster;
