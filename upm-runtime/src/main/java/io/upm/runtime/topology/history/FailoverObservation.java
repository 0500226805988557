package io.upm.runtime.topology.history;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.TopologyReport;
import java.util.Set;

/**
 * What one reconciliation observed, as far as a FailoverRecord needs it.
 *
 * @param owner the topology object, which owns the record
 * @param kind the kind of that object
 * @param memory its persisted state before the reconciliation
 * @param unreachable the members that could not be read
 */
public record FailoverObservation(
    HasMetadata owner,
    String kind,
    Memory memory,
    TopologyReport report,
    Set<String> unreachable) {}
