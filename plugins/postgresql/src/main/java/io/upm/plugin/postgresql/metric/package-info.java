/** Metrics, and what they say about a server's health. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.metric;
