/** Reconciles the topology kinds that plugins declare: replication, failover and routing. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.topology;
