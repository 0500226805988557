package io.upm.hub.engines.clone;

import io.upm.api.BindingStatus;
import io.upm.api.Clone;
import io.upm.api.CloneSpec;
import io.upm.api.CloneStatus;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.fleet.EditedObject;
import io.upm.hub.fleet.MaskScripts;
import io.upm.operations.CloneLookup;
import io.upm.operations.planner.ClonePlanner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The schema Clone of the API. Its texts can quote rows, so their fields have names that are masked
 * for viewers.
 */
public record CloneItem(
    String etag,
    String name,
    String from,
    String fromProject,
    CloneStatus.Phase phase,
    boolean deleting,
    String message,
    boolean failed,
    boolean masked,
    @Nullable String maskDigest,
    @Nullable Data data,
    @Nullable String until,
    @Nullable String refresh,
    @Nullable Instant expires,
    @Nullable String refreshSchedule,
    @Nullable String timeZone,
    @Nullable String nextRefresh,
    List<String> allowedProjects,
    @Nullable String secret,
    String created) {
  /** The copy that a clone has. */
  public record Data(CloneSpec.Method method, String time, String version, @Nullable String note) {}

  public static CloneItem of(Clone clone) {
    CloneSpec spec = clone.getSpec();
    Optional<CloneStatus> status = Optional.ofNullable(clone.getStatus());
    return new CloneItem(
        edited(clone).etag(),
        clone.getMetadata().getName(),
        spec.unitSet(),
        clone.sourceNamespace(),
        status.map(CloneStatus::phase).orElse(CloneStatus.Phase.CREATING),
        clone.isMarkedForDeletion(),
        status.map(CloneStatus::message).orElse(""),
        status.filter(CloneStatus::hasFailed).isPresent(),
        CloneLookup.isMasked(clone),
        Optional.ofNullable(spec.mask()).map(MaskScripts::digest).orElse(null),
        status
            .map(CloneStatus::data)
            .map(data -> new Data(data.method(), data.time(), data.version(), data.note()))
            .orElse(null),
        spec.until(),
        spec.refresh(),
        ClonePlanner.expiryOf(clone).orElse(null),
        spec.refreshSchedule(),
        spec.timeZone(),
        status.map(CloneStatus::nextRefreshTime).orElse(null),
        spec.allowedNamespaces(),
        status.map(CloneStatus::binding).map(BindingStatus::name).orElse(null),
        clone.getMetadata().getCreationTimestamp());
  }

  static EditedObject edited(Clone clone) {
    return EditedObject.ofSpec(
        clone,
        () ->
            ObjectVersion.fieldsOf(
                of(clone),
                "maskDigest",
                "until",
                "refresh",
                "expires",
                "refreshSchedule",
                "allowedProjects"));
  }
}
