/** Applies declared users. Redis doesn't replicate users, so each server has its own. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.provision;
