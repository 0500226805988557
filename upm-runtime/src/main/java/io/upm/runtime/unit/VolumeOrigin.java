package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpecBuilder;
import io.upm.api.Names;
import io.upm.api.RestoreFromSpec;
import io.upm.api.Unit;
import io.upm.api.VolumeClaimTemplate;
import io.upm.host.document.InstanceDocument;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.snapshot.SnapshotState;
import io.upm.runtime.snapshot.VolumeSnapshot;
import io.upm.runtime.unit.UnitDecision.Awaited;
import java.util.Optional;

/**
 * Creates a Unit's data volume from the snapshot in {@code restoreFrom}. Has no side effects.
 *
 * <p>The agent sets the files of such a volume aside. So it gets the origin only from the PVC,
 * whose source never changes, and not from the spec, which may.
 *
 * @param name that of the data PVC
 * @param snapshot the snapshot from which that PVC is about to be created
 */
record VolumeOrigin(
    String name, Optional<PersistentVolumeClaim> live, Optional<SnapshotState> snapshot) {
  /**
   * @param hadData whether the unit had data, which a snapshot must not silently replace
   */
  static VolumeOrigin of(UnitView view, Engine engine, boolean hadData) {
    String name = dataClaim(view.unit(), engine);
    Optional<PersistentVolumeClaim> live = Optional.ofNullable(view.children().claims().get(name));
    return new VolumeOrigin(
        name,
        live,
        view.snapshot()
            .filter(_ -> live.isEmpty() && !hadData && obstacle(view, engine).isEmpty()));
  }

  static String dataClaim(Unit unit, Engine engine) {
    return Names.claim(unit.getMetadata().getName(), engine.descriptor().dataVolume().name());
  }

  /** Returns what the first PVC waits for, if nothing can be restored without the snapshot. */
  static Optional<Awaited> awaited(UnitView view, Engine engine, boolean hadData) {
    RestoreFromSpec from = view.unit().getSpec().restoreFrom();
    if (from == null
        || !from.needsSnapshot()
        || hadData
        || view.children().claims().containsKey(dataClaim(view.unit(), engine))) {
      return Optional.empty();
    }
    return obstacle(view, engine)
        .map(cause ->
            new Awaited(
                cause,
                "correct spec.restoreFrom.snapshot of the UnitSet, or restore a backup from the bucket"));
  }

  private static Optional<String> obstacle(UnitView view, Engine engine) {
    SnapshotState snapshot = view.snapshot().orElse(null);
    if (snapshot == null) {
      return Optional.ofNullable(view.unit().getSpec().restoreFrom())
          .map(from -> "VolumeSnapshot %s doesn't exist".formatted(from.snapshot()));
    }
    if (!snapshot.isReady()) {
      return Optional.of(snapshot.progress());
    }
    Optional<VolumeClaimTemplate> template =
        view.unit().getSpec().volumeClaimTemplates().stream()
            .filter(one -> one.metadata().name().equals(engine.descriptor().dataVolume().name()))
            .findFirst();
    if (template.isEmpty()) {
      return Optional.of("the data volume is not a PVC, so it can't be created from a snapshot");
    }
    String wanted = template.get().spec().getStorageClassName();
    return snapshot
        .storageClass()
        .filter(own -> wanted != null && !own.equals(wanted))
        .map(own ->
            "VolumeSnapshot %s needs the StorageClass %s, not %s"
                .formatted(snapshot.name(), own, wanted));
  }

  InstanceDocument addTo(InstanceDocument document) {
    return uid().map(document::withVolumeOrigin).orElse(document);
  }

  /** Gives the data PVC its source. An existing one keeps it, because it is immutable. */
  PersistentVolumeClaim addTo(PersistentVolumeClaim desired) {
    if (!desired.getMetadata().getName().equals(name) || uid().isEmpty()) {
      return desired;
    }
    PersistentVolumeClaimSpecBuilder spec = desired.getSpec().edit();
    live.ifPresent(claim -> spec.withDataSource(claim.getSpec().getDataSource()));
    snapshot.ifPresent(source -> {
      spec.withNewDataSource(VolumeSnapshot.GROUP, "VolumeSnapshot", source.name());
      source.storageClass().ifPresent(spec::withStorageClassName);
      source
          .size()
          .filter(size ->
              size.getNumericalAmount().compareTo(ClaimObjects.requestedBytes(desired.getSpec()))
                  > 0)
          .ifPresent(size -> spec.editResources().addToRequests("storage", size).endResources());
    });
    return desired
        .edit()
        .withSpec(spec.build())
        .editMetadata()
        .addToAnnotations(Names.ANNOTATION_VOLUME_ORIGIN, uid().get())
        .endMetadata()
        .build();
  }

  private Optional<String> uid() {
    return live.map(
            claim -> claim.getMetadata().getAnnotations().get(Names.ANNOTATION_VOLUME_ORIGIN))
        .or(() -> snapshot.map(source -> source.snapshot().getMetadata().getUid()));
  }
}
