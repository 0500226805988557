/** Reads the sizes that users type, for the tools, the runtime and the plugins. */
@NullMarked
package io.upm.records.size;

import org.jspecify.annotations.NullMarked;
