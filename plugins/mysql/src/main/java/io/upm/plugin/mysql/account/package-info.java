/** Password rotation for the system accounts of a running server. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.account;
