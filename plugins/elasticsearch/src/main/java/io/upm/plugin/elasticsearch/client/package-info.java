/**
 * Connections to a node's REST API from the agent and the runtime, with their certificates and
 * credentials, and the responses.
 */
@NullMarked
package io.upm.plugin.elasticsearch.client;

import org.jspecify.annotations.NullMarked;
