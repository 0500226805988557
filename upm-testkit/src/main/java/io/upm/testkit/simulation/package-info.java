/**
 * Deterministic simulation: runs the decisions of a {@link io.upm.spi.topology.TopologyManager}
 * against models of engines, in virtual time, with seeded faults.
 */
@org.jspecify.annotations.NullMarked
package io.upm.testkit.simulation;
