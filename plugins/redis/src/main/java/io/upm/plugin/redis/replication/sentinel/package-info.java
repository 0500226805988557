/** The Sentinels that monitor a replicated set: their state, and the steps that configure them. */
@NullMarked
package io.upm.plugin.redis.replication.sentinel;

import org.jspecify.annotations.NullMarked;
