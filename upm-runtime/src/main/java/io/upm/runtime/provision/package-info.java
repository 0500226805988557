/** Reconciles Databases and DatabaseUsers, by applying them to engines through GrpcCalls. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.provision;
