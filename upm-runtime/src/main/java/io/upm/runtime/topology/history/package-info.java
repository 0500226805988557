/** The FailoverRecords of failovers and switchovers. */
@NullMarked
package io.upm.runtime.topology.history;

import org.jspecify.annotations.NullMarked;
