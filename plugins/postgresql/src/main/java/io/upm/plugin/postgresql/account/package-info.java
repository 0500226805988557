/** UPM's own roles, and the rotation of their passwords. */
@NullMarked
package io.upm.plugin.postgresql.account;

import org.jspecify.annotations.NullMarked;
