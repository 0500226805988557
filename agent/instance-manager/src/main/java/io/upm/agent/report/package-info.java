/** Holds the status that the agent reports about its instance. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.report;
