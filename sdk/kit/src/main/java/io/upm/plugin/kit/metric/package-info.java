/** Defines an engine's metrics in a table. */
@NullMarked
package io.upm.plugin.kit.metric;

import org.jspecify.annotations.NullMarked;
