/** The Prometheus metrics that all controllers report to. */
@NullMarked
package io.upm.runtime.metrics;

import org.jspecify.annotations.NullMarked;
