/** The kind Upgrade: rehearsals, and online upgrades with a way back. */
@NullMarked
package io.upm.runtime.upgrade;

import org.jspecify.annotations.NullMarked;
