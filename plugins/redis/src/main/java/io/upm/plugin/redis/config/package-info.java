/** Validates parameters and renders {@code redis.conf}. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.config;
