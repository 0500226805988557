/** Replication and cluster management: observe, decide, act, report. */
@NullMarked
package io.upm.spi.topology;

import org.jspecify.annotations.NullMarked;
