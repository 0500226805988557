/** What the agent does for one node. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.elasticsearch.engine;
