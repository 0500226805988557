package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.VolumeClaimTemplate;
import io.upm.runtime.kube.RefusableWrites;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.unit.VolumePolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a {@link VolumeReplacement}, if Kubernetes would accept the new PVCs and the plugin
 * can refill them. It reads the PVCs again, because a stale cache must not cost a second unit its
 * data.
 */
record VolumeReplacer(KubernetesClient client, TopologyObjects topologies) {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeReplacer.class);

  /**
   * Deletes a unit's PVCs and then its Pod, or returns why it doesn't. Repeating it after a crash
   * completes it.
   */
  Optional<String> replace(Unit unit, ObservedSet view) {
    String namespace = unit.getMetadata().getNamespace();
    String name = unit.getMetadata().getName();
    if (findObjectsToDelete(unit, view).isEmpty()) {
      return Optional.empty();
    }
    Optional<String> obstacle =
        unit.getSpec().volumeClaimTemplates().stream()
            .flatMap(template -> findObstacleToCreating(unit, template).stream())
            .findFirst()
            .or(() ->
                topologies.replacementObstacle(
                    view.set().getSpec().type(),
                    namespace,
                    view.set().getMetadata().getName(),
                    name));
    if (obstacle.isPresent()) {
      return Optional.of(
          "The volumes of %s are not replaced yet. %s".formatted(name, obstacle.get()));
    }
    // The plugin's answer may have taken a while.
    for (HasMetadata object : findObjectsToDelete(unit, view)) {
      LOG.info(
          "deleting {} {} to replace volumes", object.getKind(), object.getMetadata().getName());
      if (object instanceof PersistentVolumeClaim claim) {
        markAsReplaced(claim);
      }
      client.resource(object).delete();
    }
    return Optional.empty();
  }

  /** Without this annotation, the Unit would report the deletion as an accident. */
  private void markAsReplaced(PersistentVolumeClaim claim) {
    client
        .persistentVolumeClaims()
        .inNamespace(claim.getMetadata().getNamespace())
        .withName(claim.getMetadata().getName())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\": {\"annotations\": {\"%s\": \"true\"}}}"
                .formatted(Names.ANNOTATION_REPLACING));
  }

  /** Returns the unit's PVCs and then its Pod, or nothing if the decision is outdated. */
  private List<HasMetadata> findObjectsToDelete(Unit unit, ObservedSet view) {
    String namespace = unit.getMetadata().getNamespace();
    String name = unit.getMetadata().getName();
    Pod pod = client.pods().inNamespace(namespace).withName(name).get();
    var objects = new ArrayList<HasMetadata>();
    boolean isOutdated = false;
    for (VolumeClaimTemplate template : unit.getSpec().volumeClaimTemplates()) {
      Optional<PersistentVolumeClaim> live =
          read(namespace, Names.claim(name, template.metadata().name()));
      live.ifPresent(objects::add);
      isOutdated |=
          live.filter(claim -> VolumePolicy.needsReplacement(template, claim)).isPresent();
    }
    if (pod == null
        || pod.isMarkedForDeletion()
        || !isOutdated
        || !view.units().stream()
            .filter(other -> !other.equals(unit))
            .allMatch(this::hasReportedVolumes)) {
      return List.of();
    }
    objects.add(pod);
    return objects;
  }

  /** Checks by a dry run under another name that Kubernetes would accept the new PVC. */
  private Optional<String> findObstacleToCreating(Unit unit, VolumeClaimTemplate template) {
    String storageClass = template.spec().getStorageClassName();
    if (storageClass != null
        && client.storage().v1().storageClasses().withName(storageClass).get() == null) {
      return Optional.of(
          "The StorageClass %s doesn't exist. Create it, or correct the spec."
              .formatted(storageClass));
    }
    PersistentVolumeClaim next = VolumePolicy.replacementOf(unit, template);
    String name = next.getMetadata().getName();
    next.getMetadata().setName(name + "-next");
    var writes = new RefusableWrites();
    writes.run("a new PVC", () -> client.resource(next).dryRun().create());
    // The old PVC still counts against all quotas but those of a new class.
    boolean changesClass =
        read(unit.getMetadata().getNamespace(), name)
            .filter(old -> !Objects.equals(old.getSpec().getStorageClassName(), storageClass))
            .isPresent();
    return writes.failures().stream()
        .filter(refusal -> !refusal.contains("support dry run"))
        .filter(refusal ->
            !refusal.contains("exceeded quota")
                || (changesClass && refusal.contains(storageClass + ".storageclass.")))
        .findFirst();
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
