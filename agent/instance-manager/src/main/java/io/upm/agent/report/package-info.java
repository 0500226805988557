/** Holds the status that the agent reports about its instance. */
@NullMarked
package io.upm.agent.report;

import org.jspecify.annotations.NullMarked;
