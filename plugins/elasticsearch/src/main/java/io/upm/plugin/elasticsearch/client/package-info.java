/** Requests to the REST API, from the agent and from the runtime. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.elasticsearch.client;
