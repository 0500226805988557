/** The node's lifecycle in the agent: initialize, start, stop and probe. */
@NullMarked
package io.upm.plugin.elasticsearch.engine;

import org.jspecify.annotations.NullMarked;
