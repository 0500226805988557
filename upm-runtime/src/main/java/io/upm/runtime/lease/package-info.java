/** Leader election: which runtime process is the leader, and for how long it may act. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.lease;
