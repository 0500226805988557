/** Reconciles the topology kinds that plugins declare: replication, failover and routing. */
@NullMarked
package io.upm.runtime.topology;

import org.jspecify.annotations.NullMarked;
