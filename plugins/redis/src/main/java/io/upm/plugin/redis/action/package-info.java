/** Actions that the agent runs on its Redis server. */
@NullMarked
package io.upm.plugin.redis.action;

import org.jspecify.annotations.NullMarked;
