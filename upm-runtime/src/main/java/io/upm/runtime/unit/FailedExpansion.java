package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.runtime.validation.Sizes;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;

/**
 * An expansion that the storage driver has refused. Kubernetes 1.34 allows a retry with a lower
 * request, which must still exceed the volume's capacity.
 */
record FailedExpansion(PersistentVolumeClaim claim, Quantity capacity, Quantity request, String error) {
  static Optional<FailedExpansion> of(PersistentVolumeClaim claim) {
    Quantity capacity = ClaimObjects.capacity(claim);
    Quantity request = ClaimObjects.request(claim.getSpec());
    if (capacity == null || request == null || request.compareTo(capacity) <= 0) {
      return Optional.empty();
    }
    return claim.getStatus().getConditions().stream()
        .filter(one -> "ControllerResizeError".equals(one.getType()) && "True".equals(one.getStatus()))
        .findFirst()
        .map(one -> new FailedExpansion(claim, capacity, request, Objects.requireNonNullElse(one.getMessage(), one.getType())));
  }

  /** Whether the request may be lowered to the template's. A refused write would block the Pod. */
  boolean canRetryWith(PersistentVolumeClaimSpec template) {
    BigDecimal desired = ClaimObjects.requestedBytes(template);
    return clusterAllowsLowering()
        && !wasRequestedByHand()
        && desired.compareTo(capacity.getNumericalAmount()) > 0
        && desired.compareTo(request.getNumericalAmount()) < 0;
  }

  String describe() {
    return "PVC %s can't be expanded from %s to %s: %s. %s"
        .formatted(claim.getMetadata().getName(), Sizes.text(capacity), Sizes.text(request), error, advice());
  }

  private String advice() {
    return clusterAllowsLowering()
        ? "To retry with less, set a size above %s in the %s."
            .formatted(Sizes.text(capacity), wasRequestedByHand() ? "PVC" : "UnitSet")
        : "Lowering that request needs Kubernetes 1.34 and a current storage driver.";
  }

  /** An API server without the feature RecoverVolumeExpansionFailure drops this field. */
  private boolean clusterAllowsLowering() {
    return !claim.getStatus().getAllocatedResources().isEmpty();
  }

  private boolean wasRequestedByHand() {
    return claim.getMetadata().getManagedFields().stream()
        .filter(entry -> !DecideUnit.FIELD_MANAGER.equals(entry.getManager()))
        .anyMatch(entry -> UnboundClaims.spec(entry).at("/f:resources/f:requests").has("f:storage"));
  }
}
