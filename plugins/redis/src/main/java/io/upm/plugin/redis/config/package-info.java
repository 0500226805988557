/** Validates parameters and renders {@code redis.conf}. */
@NullMarked
package io.upm.plugin.redis.config;

import org.jspecify.annotations.NullMarked;
