/** The runtime's gRPC client for the Units' agents. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.agent;
