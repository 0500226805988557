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
 * Finds unbound PVCs whose size or StorageClass differs from their template. Has no side effects.
 *
 * <p>Kubernetes doesn't allow changes to an unbound PVC, so it is recreated. That loses no data,
 * because it has no volume. A PVC that someone else created is left alone, because they may have
 * prepared a volume for it. So is one that another tool may be filling.
 */
final class UnboundClaims {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** The field manager that binds a PVC to its volume. */
  private static final String BINDER = "kube-controller-manager";

  /** Velero puts this label on every object that it restores. */
  static final String RESTORE_LABEL = "velero.io/restore-name";

  private UnboundClaims() {}

  /**
   * Whether the PVC waits for a volume with data, such as a snapshot's. Its field managers don't
   * show that, because Velero restores those of the original.
   */
  static boolean awaitsData(PersistentVolumeClaim live) {
    PersistentVolumeClaimSpec spec = live.getSpec();
    return isUnbound(live)
        && (spec.getSelector() != null
            || spec.getDataSource() != null
            || spec.getDataSourceRef() != null
            || live.getMetadata().getLabels().containsKey(RESTORE_LABEL));
  }

  /** Returns the names of the Unit's PVCs that have to be recreated. */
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

  /** A scheduled Pod has its volumes, whatever the cache says about its PVCs. */
  private static boolean hasVolumes(Pod pod) {
    String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
    return (phase != null && !phase.equals("Pending"))
        || (pod.getSpec() != null && pod.getSpec().getNodeName() != null);
  }

  private static boolean isObsolete(PersistentVolumeClaimSpec desired, PersistentVolumeClaim live) {
    return isUnbound(live)
        && isOurs(live)
        && !awaitsData(live)
        && differs(desired, live);
  }

  /** Whether the PVC has another size or StorageClass than its template. */
  static boolean differs(PersistentVolumeClaimSpec desired, PersistentVolumeClaim live) {
    return hasOtherStorageClass(desired, live)
            || ClaimObjects.requestedBytes(desired)
                    .compareTo(ClaimObjects.requestedBytes(live.getSpec()))
                != 0;
  }

  private static boolean isUnbound(PersistentVolumeClaim live) {
    String volume = live.getSpec().getVolumeName();
    String phase = live.getStatus() == null ? null : live.getStatus().getPhase();
    return (volume == null || volume.isEmpty()) && (phase == null || phase.equals("Pending"));
  }

  private static boolean isOurs(PersistentVolumeClaim live) {
    List<String> managers =
        live.getMetadata().getManagedFields().stream()
            .filter(entry -> !spec(entry).isMissingNode())
            .map(ManagedFieldsEntry::getManager)
            .toList();
    return managers.contains(DecideUnit.FIELD_MANAGER)
        && Set.of(DecideUnit.FIELD_MANAGER, BINDER).containsAll(managers);
  }

  /**
   * A class that UPM never set is the cluster's default, which is still what the template wants.
   */
  static boolean hasOtherStorageClass(
      PersistentVolumeClaimSpec desired, PersistentVolumeClaim live) {
    String name = desired.getStorageClassName();
    return name == null
        ? live.getMetadata().getManagedFields().stream()
            .filter(entry -> "Apply".equals(entry.getOperation()))
            .anyMatch(entry -> spec(entry).has("f:storageClassName"))
        : !name.equals(live.getSpec().getStorageClassName());
  }

  /** Returns the fields of the spec that a manager owns. */
  static JsonNode spec(ManagedFieldsEntry entry) {
    return MAPPER.valueToTree(entry.getFieldsV1()).path("f:spec");
  }
}
