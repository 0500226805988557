/** Shows and ends what clients are doing. */
@NullMarked
package io.upm.plugin.redis.activity;

import org.jspecify.annotations.NullMarked;
