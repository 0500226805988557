package io.upm.runtime.topology;

import io.upm.runtime.topology.catalog.ManagedTopology;
import io.upm.spi.topology.Memory;

/** The input of one reconciliation: the topology object, its plugin and its persisted state. */
record ReconcileContext(TopologyResource object, ManagedTopology topology, Memory memory) {}
