/** Reconciles GrpcCalls, each of which runs one action through a Unit's agent. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.call;
