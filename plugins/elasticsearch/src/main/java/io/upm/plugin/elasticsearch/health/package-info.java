/** Advice and metrics. */
@NullMarked
package io.upm.plugin.elasticsearch.health;

import org.jspecify.annotations.NullMarked;
