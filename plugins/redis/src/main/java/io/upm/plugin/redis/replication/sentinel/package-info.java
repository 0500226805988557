/** The Sentinels that monitor a replicated set: their state, and the steps that configure them. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.replication.sentinel;
