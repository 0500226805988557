package io.upm.runtime.unit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.VolumeClaimTemplate;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Volume claims that have no volume yet and ask for another one than they should. Kubernetes
 * changes nothing about such a claim, so another one is made in its place: no data is lost where
 * none can be. One that somebody else made is left alone, as he may have prepared a volume for it.
 * Pure.
 */
final class UnboundClaims {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Notes in a claim which volume it gets. */
  private static final String BINDER = "kube-controller-manager";

  private UnboundClaims() {}

  /** Names of those of a Unit that have to make way. */
  static Set<String> obsolete(UnitView view) {
    if (view.children().pod().filter(UnboundClaims::hasVolumes).isPresent()) {
      return Set.of();
    }
    var obsolete = new TreeSet<String>();
    for (VolumeClaimTemplate template : view.unit().getSpec().volumeClaimTemplates()) {
      String name = ClaimObjects.name(view.unit(), template);
      PersistentVolumeClaim live = view.children().claims().get(name);
      if (live != null && isObsolete(template.spec(), live)) {
        obsolete.add(name);
      }
    }
    return obsolete;
  }

  /** No node gets a Pod before the Pod has its volumes, whatever is known of its claims. */
  private static boolean hasVolumes(Pod pod) {
    String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
    return (phase != null && !phase.equals("Pending"))
        || (pod.getSpec() != null && pod.getSpec().getNodeName() != null);
  }

  private static boolean isObsolete(PersistentVolumeClaimSpec wanted, PersistentVolumeClaim live) {
    return isUnbound(live)
        && isOurs(live)
        && (isElsewhere(wanted, live)
            || ClaimObjects.size(wanted).compareTo(ClaimObjects.size(live.getSpec())) != 0);
  }

  private static boolean isUnbound(PersistentVolumeClaim live) {
    String volume = live.getSpec().getVolumeName();
    String phase = live.getStatus() == null ? null : live.getStatus().getPhase();
    return (volume == null || volume.isEmpty()) && (phase == null || phase.equals("Pending"));
  }

  private static boolean isOurs(PersistentVolumeClaim live) {
    List<String> authors =
        live.getMetadata().getManagedFields().stream()
            .filter(entry -> !spec(entry).isMissingNode())
            .map(ManagedFieldsEntry::getManager)
            .toList();
    return authors.contains(DecideUnit.FIELD_MANAGER)
        && Set.of(DecideUnit.FIELD_MANAGER, BINDER).containsAll(authors);
  }

  /** A class that was never asked for is the cluster's default, and what is wanted still. */
  private static boolean isElsewhere(PersistentVolumeClaimSpec wanted, PersistentVolumeClaim live) {
    String name = wanted.getStorageClassName();
    return name == null
        ? live.getMetadata().getManagedFields().stream()
            .filter(entry -> "Apply".equals(entry.getOperation()))
            .anyMatch(entry -> spec(entry).has("f:storageClassName"))
        : !name.equals(live.getSpec().getStorageClassName());
  }

  private static JsonNode spec(ManagedFieldsEntry entry) {
    return MAPPER.valueToTree(entry.getFieldsV1()).path("f:spec");
  }
}
