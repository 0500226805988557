package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.runtime.kube.MetadataPatch;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Keeps a set that is recreated with fewer units from promoting a stale replica. The PVCs of its
 * first unit name the last primary, and the set doesn't start while that unit has PVCs and is not
 * part of it.
 */
final class LastPrimary {
  private static final String FIELD = "spec.units";

  private final KubernetesClient client;
  private final Map<ResourceID, String> recorded = new ConcurrentHashMap<>();

  LastPrimary(KubernetesClient client) {
    this.client = client;
  }

  void record(ObservedSet view) {
    ResourceID set = ResourceID.fromResource(view.set());
    String primary = view.primary();
    // A unit that lost its volume gets a PVC without the annotation, and is not ready meanwhile.
    String state =
        primary
            + view.units().stream().findFirst().map(UnitState::isReady)
            + view.set().getMetadata().getUid();
    if (!primary.isEmpty() && !state.equals(recorded.get(set))) {
      for (PersistentVolumeClaim pvc : pvcs(view, Names.unit(set.getName(), 0))) {
        if (!primary.equals(lastPrimary(pvc))) {
          MetadataPatch.merge(
              client, pvc, Map.of("annotations", Map.of(Names.ANNOTATION_LAST_PRIMARY, primary)));
        }
      }
      recorded.put(set, state);
    }
  }

  void forget(UnitSet set) {
    recorded.remove(ResourceID.fromResource(set));
  }

  Optional<Problem> findOutsideOfNewSet(ObservedSet view) {
    ObjectMeta set = view.set().getMetadata();
    int units = view.set().getSpec().units();
    if (!view.units().isEmpty() || units == 0) {
      return Optional.empty();
    }
    String first = Names.unit(set.getName(), 0);
    return pvcs(view, first).stream()
        .map(LastPrimary::lastPrimary)
        .filter(unit ->
            unit.matches(Pattern.quote(set.getName()) + "-\\d{1,4}")
                && ordinal(unit) >= units
                && !pvcs(view, unit).isEmpty())
        .findFirst()
        .map(unit ->
            new Problem(
                FIELD,
                Integer.toString(units),
                ("use at least %d, and scale in afterwards: %s was the last primary, so its PVCs may have writes that the others lack."
                        + " To accept their loss, run: kubectl annotate pvc -n %s -l %s=%s %s-")
                    .formatted(
                        ordinal(unit) + 1,
                        unit,
                        set.getNamespace(),
                        Names.LABEL_UNIT,
                        first,
                        Names.ANNOTATION_LAST_PRIMARY)));
  }

  private static String lastPrimary(PersistentVolumeClaim pvc) {
    ObjectMeta metadata = pvc.getMetadata();
    return metadata
        .getAnnotations()
        .getOrDefault(
            Names.ANNOTATION_LAST_PRIMARY, metadata.getLabels().getOrDefault(Names.LABEL_UNIT, ""));
  }

  private static int ordinal(String unit) {
    return Integer.parseInt(unit.substring(unit.lastIndexOf('-') + 1));
  }

  private List<PersistentVolumeClaim> pvcs(ObservedSet view, String unit) {
    return client
        .persistentVolumeClaims()
        .inNamespace(view.set().getMetadata().getNamespace())
        .withLabel(Names.LABEL_UNIT, unit)
        .list()
        .getItems();
  }
}
