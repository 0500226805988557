/** What the agent does for one node. */
@NullMarked
package io.upm.plugin.elasticsearch.engine;

import org.jspecify.annotations.NullMarked;
