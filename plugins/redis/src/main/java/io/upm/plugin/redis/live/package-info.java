/** Changes the settings of a running server. */
@NullMarked
package io.upm.plugin.redis.live;

import org.jspecify.annotations.NullMarked;
