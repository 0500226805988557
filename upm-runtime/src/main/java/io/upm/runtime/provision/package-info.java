/** Reconciles Databases and DatabaseUsers, by applying them to engines through GrpcCalls. */
@NullMarked
package io.upm.runtime.provision;

import org.jspecify.annotations.NullMarked;
