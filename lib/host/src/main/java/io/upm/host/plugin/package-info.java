/** Loads, calls and unloads plugins. */
@NullMarked
package io.upm.host.plugin;

import org.jspecify.annotations.NullMarked;
