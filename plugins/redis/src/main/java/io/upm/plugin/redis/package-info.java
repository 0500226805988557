/** The Redis and Redis Sentinel plugins. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis;
