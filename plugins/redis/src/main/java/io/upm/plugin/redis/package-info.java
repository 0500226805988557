/** The Redis and Redis Sentinel plugins. */
@NullMarked
package io.upm.plugin.redis;

import org.jspecify.annotations.NullMarked;
