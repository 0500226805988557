/** UPM's own roles, and the rotation of their passwords. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.account;
