/** Requests to the REST API, from the agent and from the runtime. */
@NullMarked
package io.upm.plugin.elasticsearch.client;

import org.jspecify.annotations.NullMarked;
