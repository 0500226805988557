/** Metrics, and the health warnings that are derived from them. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.metric;
