/** Password rotation for the system accounts of a running server. */
@NullMarked
package io.upm.plugin.mysql.account;

import org.jspecify.annotations.NullMarked;
