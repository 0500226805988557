/** Rolls out a plugin version to the agents, unit by unit. */
@NullMarked
package io.upm.runtime.rollout;

import org.jspecify.annotations.NullMarked;
