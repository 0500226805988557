/** The agent's persistent state on the data volume. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.state;
