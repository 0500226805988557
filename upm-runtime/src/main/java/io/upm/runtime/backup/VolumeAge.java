package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.upm.api.Names;
import io.upm.api.Unit;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Determines since when a set's volumes have existed, so that {@link Retention} notices a set that
 * has restarted on empty ones. Has no side effects.
 *
 * <p>The UnitSet's uid is not suitable: it changes when a set is recreated on its retained PVCs,
 * and stays when a set loses all of them.
 */
final class VolumeAge {
  private VolumeAge() {}

  /** Returns the earliest time since which one of the units has had all of its volumes. */
  static Optional<Instant> creationTime(List<Unit> units, List<PersistentVolumeClaim> pvcs) {
    return units.stream().map(unit -> newestVolume(unit, pvcs)).min(Comparator.naturalOrder());
  }

  private static Instant newestVolume(Unit unit, List<PersistentVolumeClaim> pvcs) {
    String name = unit.getMetadata().getName();
    return pvcs.stream()
        .filter(pvc -> name.equals(pvc.getMetadata().getLabels().get(Names.LABEL_UNIT)))
        .map(VolumeAge::created)
        .max(Comparator.naturalOrder())
        .orElseGet(() -> created(unit));
  }

  private static Instant created(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp());
  }
}
