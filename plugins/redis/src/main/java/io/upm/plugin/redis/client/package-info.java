/** A small Redis client. */
@NullMarked
package io.upm.plugin.redis.client;

import org.jspecify.annotations.NullMarked;
