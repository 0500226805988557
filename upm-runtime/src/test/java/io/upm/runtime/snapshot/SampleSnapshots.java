package io.upm.runtime.snapshot;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;

/** Builds VolumeSnapshots as their controller reports them. */
public final class SampleSnapshots {
  public static final Instant CREATED = Instant.parse("2026-11-21T12:00:00Z");

  private SampleSnapshots() {}

  public static SnapshotSupport.Available volume(String storageClass, String capacity) {
    return new SnapshotSupport.Available(
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withName("orders-0-data")
            .endMetadata()
            .withNewSpec()
            .withStorageClassName(storageClass)
            .endSpec()
            .withNewStatus()
            .addToCapacity("storage", new Quantity(capacity))
            .endStatus()
            .build(),
        "fast");
  }

  public static SnapshotState ready(String name, String storageClass, String capacity) {
    return reported(
        volume(storageClass, capacity).snapshot(new ObjectMetaBuilder().withName(name).build()),
        new VolumeSnapshot.Status(true, CREATED.toString(), null, "content", null));
  }

  public static SnapshotState reported(VolumeSnapshot snapshot, VolumeSnapshot.Status status) {
    snapshot.getMetadata().setUid("uid-" + snapshot.getMetadata().getName());
    snapshot.getMetadata().setCreationTimestamp(CREATED.toString());
    snapshot.setStatus(status);
    return new SnapshotState(snapshot);
  }
}
