/** Leader election: which runtime process is the leader, and for how long it may act. */
@NullMarked
package io.upm.runtime.lease;

import org.jspecify.annotations.NullMarked;
