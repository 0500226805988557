/** Metrics, and the health warnings that are derived from them. */
@NullMarked
package io.upm.plugin.postgresql.metric;

import org.jspecify.annotations.NullMarked;
