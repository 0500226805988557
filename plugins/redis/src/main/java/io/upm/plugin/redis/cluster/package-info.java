/** Manages a Redis Cluster, its shards and their hash slots. DESIGN.md describes the algorithms. */
@NullMarked
package io.upm.plugin.redis.cluster;

import org.jspecify.annotations.NullMarked;
