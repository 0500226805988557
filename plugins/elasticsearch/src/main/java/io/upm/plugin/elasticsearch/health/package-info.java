/** Advice and metrics. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.elasticsearch.health;
