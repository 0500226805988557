/** Membership changes for engines whose members elect a leader. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kit.quorum;
