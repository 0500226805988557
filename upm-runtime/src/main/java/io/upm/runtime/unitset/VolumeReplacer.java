package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.VolumeClaimTemplate;
import io.upm.runtime.unit.VolumePolicy;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a {@link VolumeReplacement}. It reads the PVCs again, because a stale cache must not
 * cost a second unit its data.
 */
record VolumeReplacer(KubernetesClient client) {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeReplacer.class);

  /**
   * Deletes a unit's PVCs and then its Pod, or returns why it doesn't. Repeating it after a crash
   * completes it.
   */
  Optional<String> replace(Unit unit, ObservedSet view) {
    String namespace = unit.getMetadata().getNamespace();
    String name = unit.getMetadata().getName();
    Pod pod = client.pods().inNamespace(namespace).withName(name).get();
    var own = new ArrayList<PersistentVolumeClaim>();
    boolean isOutdated = false;
    for (VolumeClaimTemplate template : unit.getSpec().volumeClaimTemplates()) {
      String storageClass = template.spec().getStorageClassName();
      if (storageClass != null
          && client.storage().v1().storageClasses().withName(storageClass).get() == null) {
        return Optional.of(
            "No volume is replaced, because the StorageClass %s doesn't exist. Create it, or correct the spec."
                .formatted(storageClass));
      }
      Optional<PersistentVolumeClaim> live =
          read(namespace, Names.claim(name, template.metadata().name()));
      live.ifPresent(own::add);
      isOutdated |=
          live.filter(claim -> VolumePolicy.needsReplacement(template, claim)).isPresent();
    }
    if (pod != null
        && !pod.isMarkedForDeletion()
        && isOutdated
        && view.units().stream()
            .filter(other -> !other.equals(unit))
            .allMatch(this::hasReportedVolumes)) {
      LOG.info("replacing the volumes of Unit {}", name);
      own.forEach(claim -> client.resource(claim).delete());
      client.resource(pod).delete();
    }
    return Optional.empty();
  }

  private boolean hasReportedVolumes(Unit unit) {
    return unit.getStatus().persistentVolumeClaim().stream()
        .allMatch(reported ->
            read(unit.getMetadata().getNamespace(), reported.name())
                .filter(live ->
                    !live.isMarkedForDeletion()
                        && Objects.equals(live.getSpec().getVolumeName(), reported.volumeName()))
                .isPresent());
  }

  private Optional<PersistentVolumeClaim> read(String namespace, String name) {
    return Optional.ofNullable(
        client.persistentVolumeClaims().inNamespace(namespace).withName(name).get());
  }
}
