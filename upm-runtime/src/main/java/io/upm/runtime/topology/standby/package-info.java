/** The decisions and reports of a set that is, or has, a standby in another cluster. */
@NullMarked
package io.upm.runtime.topology.standby;

import org.jspecify.annotations.NullMarked;
