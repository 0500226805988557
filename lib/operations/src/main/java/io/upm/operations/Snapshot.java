package io.upm.operations;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The unprocessed objects that were read from the API server for one status.
 *
 * @param set the UnitSet with the requested name, if it exists
 * @param units its Units
 * @param pods their Pods
 * @param topologies the topology objects that have that name, are owned by the UnitSet, or list one
 *     of its units
 * @param services all Services of the namespace
 * @param slices all EndpointSlices of the namespace
 * @param warnings the latest warning event of each Pod that hasn't started, by Pod name
 * @param related the other objects that refer to the set
 */
public record Snapshot(
    Optional<UnitSet> set,
    List<Unit> units,
    List<Pod> pods,
    List<GenericKubernetesResource> topologies,
    List<Service> services,
    List<EndpointSlice> slices,
    Map<String, String> warnings,
    RelatedObjects related) {
  public Snapshot {
    units = List.copyOf(units);
    pods = List.copyOf(pods);
    topologies = List.copyOf(topologies);
    services = List.copyOf(services);
    slices = List.copyOf(slices);
    warnings = Map.copyOf(warnings);
  }

  /** Whether a UnitSet or a topology with the name exists. */
  public boolean found() {
    return set.isPresent() || !topologies.isEmpty();
  }

  /** Returns the times that the set can be restored to, if it archives logs. */
  public Optional<RecoveryWindow> recoveryWindow() {
    return set.flatMap(one -> {
      StoredSet stored =
          CatalogCodec.fromObjects(
              one.getMetadata().getNamespace(),
              one.getMetadata().getName(),
              related.backups(),
              units);
      boolean archives = one.getSpec().backup() != null && one.getSpec().backup().archivesLogs();
      boolean hasGeneration =
          stored.bases().stream().anyMatch(base -> !base.generation().isEmpty());
      return RecoveryWindow.of(hasGeneration ? stored.withLogArchive() : stored)
          .filter(window -> archives || !window.lacksReport());
    });
  }
}
