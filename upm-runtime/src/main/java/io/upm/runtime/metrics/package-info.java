/** The Prometheus metrics that all controllers report to. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.metrics;
