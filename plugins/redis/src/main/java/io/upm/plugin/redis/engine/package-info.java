/** Runs a Redis server or a Sentinel under the agent. */
@NullMarked
package io.upm.plugin.redis.engine;

import org.jspecify.annotations.NullMarked;
