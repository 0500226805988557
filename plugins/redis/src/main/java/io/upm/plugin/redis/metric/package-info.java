/** Collects metrics from Redis servers and Sentinels. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.metric;
