/** Hides passwords and users' values in logs and messages, for the agent and the hub. */
@NullMarked
package io.upm.records.log;

import org.jspecify.annotations.NullMarked;
