package io.upm.runtime.snapshot;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.operations.NamespaceReader;
import io.upm.runtime.engine.Engine;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Whether a PVC can have snapshots. */
public sealed interface SnapshotSupport {
  /** It can't, for a reason that is a clause. */
  record Missing(String reason) implements SnapshotSupport {}

  /** It can, with this VolumeSnapshotClass. */
  record Available(PersistentVolumeClaim claim, String className) implements SnapshotSupport {
    /** Builds a snapshot, which records what a volume that is created from it must be like. */
    public VolumeSnapshot snapshot(ObjectMeta metadata) {
      return VolumeSnapshot.of(
          metadata
              .edit()
              .addToAnnotations(
                  SnapshotState.STORAGE_CLASS,
                  Objects.requireNonNullElse(claim.getSpec().getStorageClassName(), ""))
              .addToAnnotations(
                  SnapshotState.CAPACITY,
                  Objects.toString(claim.getStatus().getCapacity().get("storage"), ""))
              .build(),
          new VolumeSnapshot.Spec(
              className,
              new VolumeSnapshot.Source(
                  claim.getMetadata().getName(), /* volumeSnapshotContentName= */ null)));
    }
  }

  /**
   * Reads it for a unit's data volume.
   *
   * @param className the VolumeSnapshotClass that the user has chosen
   */
  static SnapshotSupport read(
      NamespaceReader cluster, Engine engine, String unit, Optional<String> className) {
    if (!engine.takesSnapshots()) {
      return new Missing(
          "the plugin for %s takes no snapshots".formatted(engine.descriptor().displayName()));
    }
    String name = Names.claim(unit, engine.descriptor().dataVolume().name());
    PersistentVolumeClaim claim =
        cluster
            .find(PersistentVolumeClaim.class, name)
            .filter(one -> one.getStatus() != null && "Bound".equals(one.getStatus().getPhase()))
            .orElse(null);
    if (claim == null) {
      return new Missing("there is no bound PVC " + name);
    }
    KubernetesClient client = cluster.client();
    Optional<String> driver =
        Optional.ofNullable(
                client.persistentVolumes().withName(claim.getSpec().getVolumeName()).get())
            .map(volume -> volume.getSpec().getCsi())
            .map(csi -> csi.getDriver());
    if (driver.isEmpty()) {
      return new Missing("the volume of PVC %s has no CSI driver".formatted(name));
    }
    return NamespaceReader.ifReadable(
            () -> client.resources(VolumeSnapshotClass.class).list().getItems())
        .map(classes -> choose(claim, driver.get(), classes, className))
        .orElse(new Missing("the cluster has no VolumeSnapshot API, or UPM may not use it"));
  }

  /** Prefers the driver's default class. Without one, a choice between several is the user's. */
  static SnapshotSupport choose(
      PersistentVolumeClaim claim,
      String driver,
      List<VolumeSnapshotClass> classes,
      Optional<String> className) {
    List<ObjectMeta> fitting =
        classes.stream()
            .filter(one -> driver.equals(one.driver))
            .map(VolumeSnapshotClass::getMetadata)
            .filter(one -> className.stream().allMatch(one.getName()::equals))
            .toList();
    List<ObjectMeta> defaults =
        fitting.stream()
            .filter(one ->
                "true"
                    .equals(
                        one.getAnnotations()
                            .get("snapshot.storage.kubernetes.io/is-default-class")))
            .toList();
    List<ObjectMeta> candidates = defaults.isEmpty() ? fitting : defaults;
    return switch (candidates.size()) {
      case 0 ->
          new Missing(
              "there is no VolumeSnapshotClass %sfor the driver %s"
                  .formatted(className.map(name -> name + " ").orElse(""), driver));
      case 1 -> new Available(claim, candidates.getFirst().getName());
      default ->
          new Missing(
              "the driver %s has several VolumeSnapshotClasses, and spec.backup.snapshots.className names none"
                  .formatted(driver));
    };
  }
}
