/** The agent's installation, and its upgrade without a restart of the engine. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.tree;
