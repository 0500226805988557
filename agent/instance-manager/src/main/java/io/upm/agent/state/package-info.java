/** The agent's persistent state on the data volume. */
@NullMarked
package io.upm.agent.state;

import org.jspecify.annotations.NullMarked;
