/** Actions that the agent runs on its Redis server. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.action;
