/** Defines an engine's metrics in a table. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kit.metric;
