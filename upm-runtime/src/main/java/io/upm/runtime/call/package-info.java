/** Reconciles GrpcCalls, each of which runs one action through a Unit's agent. */
@NullMarked
package io.upm.runtime.call;

import org.jspecify.annotations.NullMarked;
