/** The passwords that a standby's data has, and their way from its source. */
@NullMarked
package io.upm.plugin.kit.standby.password;

import org.jspecify.annotations.NullMarked;
