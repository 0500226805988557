/** Membership changes for engines whose members elect a leader. */
@NullMarked
package io.upm.plugin.kit.quorum;

import org.jspecify.annotations.NullMarked;
