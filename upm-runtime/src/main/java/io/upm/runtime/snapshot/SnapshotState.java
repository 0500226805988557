package io.upm.runtime.snapshot;

import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.operations.NamespaceReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** What a VolumeSnapshot's status says. Has no side effects. */
public record SnapshotState(VolumeSnapshot snapshot) {
  /** The annotation with the StorageClass of the volume. */
  static final String STORAGE_CLASS = "upm.io/storage-class";

  /** The annotation with its capacity. Not every driver reports a size. */
  static final String CAPACITY = "upm.io/capacity";

  /** The snapshot controller retries after each error, and reports its own conflicts as errors. */
  private static final Duration ERROR_GRACE_PERIOD = Duration.ofSeconds(30);

  /** Returns empty if it is missing or being deleted, also in a cluster without this API. */
  public static Optional<SnapshotState> find(NamespaceReader cluster, String name) {
    return cluster
        .find(VolumeSnapshot.class, name)
        .filter(one -> !one.isMarkedForDeletion())
        .map(SnapshotState::new);
  }

  public String name() {
    return snapshot.getMetadata().getName();
  }

  public boolean isReady() {
    return status().map(VolumeSnapshot.Status::readyToUse).orElse(false);
  }

  /** Whether the storage has cut it, so that it has no later write. It may still be uploading. */
  public boolean isCut() {
    return isReady() || status().map(VolumeSnapshot.Status::creationTime).isPresent();
  }

  /** Returns the message for an error that has outlasted the first retries. */
  public Optional<String> failure(Instant now) {
    Instant created = Instant.parse(snapshot.getMetadata().getCreationTimestamp());
    return error()
        .filter(_ -> !isReady() && now.isAfter(created.plus(ERROR_GRACE_PERIOD)))
        .map(error -> "VolumeSnapshot %s has failed: %s".formatted(name(), error));
  }

  /** Says what a snapshot that isn't ready waits for. */
  public String progress() {
    return (isCut()
            ? "waiting until the storage has completed VolumeSnapshot "
            : "waiting until the storage has taken VolumeSnapshot ")
        + name()
        + error().map(", which reports: "::concat).orElse("");
  }

  /** Returns the StorageClass of its volume, unless another program has taken it. */
  public Optional<String> storageClass() {
    return annotation(STORAGE_CLASS);
  }

  /** Returns the minimum size of a volume that is created from it. */
  public Optional<Quantity> size() {
    return Stream.concat(
            annotation(CAPACITY).map(Quantity::new).stream(),
            status().map(VolumeSnapshot.Status::restoreSize).stream())
        .max(Comparator.naturalOrder());
  }

  /** Returns the name of its VolumeSnapshotContent, once it has one. */
  public Optional<String> content() {
    return status().map(VolumeSnapshot.Status::boundVolumeSnapshotContentName);
  }

  private Optional<String> annotation(String key) {
    return Optional.ofNullable(snapshot.getMetadata().getAnnotations().get(key))
        .filter(text -> !text.isEmpty());
  }

  private Optional<String> error() {
    return status()
        .map(VolumeSnapshot.Status::error)
        .map(VolumeSnapshot.Failure::message)
        .map(text -> text.replaceFirst("(?s).*rpc error: code = \\w+ desc = (.*?)\"?$", "$1"));
  }

  private Optional<VolumeSnapshot.Status> status() {
    return Optional.ofNullable(snapshot.getStatus());
  }
}
