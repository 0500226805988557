/** Metrics, and the advice that is derived from a node's statistics and the cluster's health. */
@NullMarked
package io.upm.plugin.elasticsearch.metric;

import org.jspecify.annotations.NullMarked;
