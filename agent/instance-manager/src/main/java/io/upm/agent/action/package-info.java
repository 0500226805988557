/** Runs a plugin's actions in the database's Pod, one at a time, and reports their progress. */
@NullMarked
package io.upm.agent.action;

import org.jspecify.annotations.NullMarked;
