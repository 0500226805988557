package io.upm.runtime.snapshot;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** The fields of Kubernetes' VolumeSnapshotContent that UPM uses. */
@Group(VolumeSnapshot.GROUP)
@Version("v1")
public final class VolumeSnapshotContent
    extends CustomResource<VolumeSnapshotContent.Spec, VolumeSnapshotContent.Handle> {
  private static final long serialVersionUID = 1L;

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Spec(
      String deletionPolicy,
      String driver,
      @Nullable String volumeSnapshotClassName,
      @Nullable String sourceVolumeMode,
      Handle source,
      ObjectReference volumeSnapshotRef) {}

  /** The storage's id of the snapshot. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Handle(@Nullable String snapshotHandle) {}

  /** Builds another content for the same snapshot, whose deletion leaves that alone. */
  public VolumeSnapshotContent sharedWith(VolumeSnapshot other) {
    ObjectMeta user = other.getMetadata();
    var shared = new VolumeSnapshotContent();
    shared.setMetadata(
        new ObjectMetaBuilder()
            .withName(other.getSpec().source().volumeSnapshotContentName())
            .withLabels(user.getLabels())
            .build());
    shared.setSpec(
        new Spec(
            "Retain",
            spec.driver(),
            spec.volumeSnapshotClassName(),
            spec.sourceVolumeMode(),
            status,
            new ObjectReferenceBuilder()
                .withNamespace(user.getNamespace())
                .withName(user.getName())
                .build()));
    return shared;
  }
}
