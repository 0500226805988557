/** Changes the settings of a running server. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.live;
