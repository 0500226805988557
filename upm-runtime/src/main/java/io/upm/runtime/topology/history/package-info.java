/** The FailoverRecords of failovers and switchovers. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.topology.history;
