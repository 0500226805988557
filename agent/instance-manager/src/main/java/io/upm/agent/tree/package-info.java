/** The agent's installation, and its upgrade without a restart of the engine. */
@NullMarked
package io.upm.agent.tree;

import org.jspecify.annotations.NullMarked;
