/** Applies declared users. Redis doesn't replicate users, so each server has its own. */
@NullMarked
package io.upm.plugin.redis.provision;

import org.jspecify.annotations.NullMarked;
