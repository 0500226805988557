/** UPM's own ACL users, and the rotation of their passwords. */
@NullMarked
package io.upm.plugin.redis.account;

import org.jspecify.annotations.NullMarked;
