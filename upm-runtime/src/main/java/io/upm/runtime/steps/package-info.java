/** What Recoveries and Upgrades share: steps that are GrpcCalls, and their writes. */
@NullMarked
package io.upm.runtime.steps;

import org.jspecify.annotations.NullMarked;
