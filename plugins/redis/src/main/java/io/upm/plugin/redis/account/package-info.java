/** UPM's own ACL users, and the rotation of their passwords. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.redis.account;
