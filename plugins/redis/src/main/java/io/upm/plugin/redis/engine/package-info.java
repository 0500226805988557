/** Runs a Redis server or a Sentinel under the agent. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.engine;
