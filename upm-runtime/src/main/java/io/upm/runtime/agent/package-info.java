/** The runtime's gRPC client for the Units' agents. */
@NullMarked
package io.upm.runtime.agent;

import org.jspecify.annotations.NullMarked;
