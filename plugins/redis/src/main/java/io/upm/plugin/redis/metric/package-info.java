/** Collects metrics from Redis servers and Sentinels. */
@NullMarked
package io.upm.plugin.redis.metric;

import org.jspecify.annotations.NullMarked;
