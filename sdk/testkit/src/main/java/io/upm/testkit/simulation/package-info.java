/**
 * Deterministic simulation: runs the decisions of a {@link io.upm.spi.topology.TopologyManager}
 * against models of engines, in virtual time, with seeded faults.
 */
@NullMarked
package io.upm.testkit.simulation;

import org.jspecify.annotations.NullMarked;
