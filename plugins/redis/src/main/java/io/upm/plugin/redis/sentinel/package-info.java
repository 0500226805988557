/**
 * The engine {@code redis-sentinel}, which runs Sentinels as their own Units and is packaged as a
 * separate plugin zip.
 */
@NullMarked
package io.upm.plugin.redis.sentinel;

import org.jspecify.annotations.NullMarked;
