/** Loads, calls and unloads plugins. */
@org.jspecify.annotations.NullMarked
package io.upm.host.plugin;
