/** Reads the times and durations that users type, for the tools, the runtime and the plugins. */
@NullMarked
package io.upm.records.time;

import org.jspecify.annotations.NullMarked;
