/** A small Redis client. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.client;
