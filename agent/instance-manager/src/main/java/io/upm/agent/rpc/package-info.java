/** The agent's gRPC services, over mutual TLS. */
@NullMarked
package io.upm.agent.rpc;

import org.jspecify.annotations.NullMarked;
