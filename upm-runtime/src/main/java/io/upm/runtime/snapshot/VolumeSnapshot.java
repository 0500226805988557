package io.upm.runtime.snapshot;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** The fields of Kubernetes' VolumeSnapshot that UPM uses. */
@Group(VolumeSnapshot.GROUP)
@Version("v1")
public final class VolumeSnapshot extends CustomResource<VolumeSnapshot.Spec, VolumeSnapshot.Status>
    implements Namespaced {
  public static final String GROUP = "snapshot.storage.k8s.io";
  private static final long serialVersionUID = 1L;

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Spec(@Nullable String volumeSnapshotClassName, Source source) {}

  /** It has one of these. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Source(
      @Nullable String persistentVolumeClaimName, @Nullable String volumeSnapshotContentName) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Status(
      @Nullable Boolean readyToUse,
      @Nullable String creationTime,
      @Nullable Quantity restoreSize,
      @Nullable String boundVolumeSnapshotContentName,
      @Nullable Failure error) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Failure(@Nullable String message) {}

  public static VolumeSnapshot of(ObjectMeta metadata, Spec spec) {
    var snapshot = new VolumeSnapshot();
    snapshot.setMetadata(metadata);
    snapshot.setSpec(spec);
    return snapshot;
  }
}
