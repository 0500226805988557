/** Runs a plugin's actions in the database's Pod, one at a time, and reports their progress. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.action;
