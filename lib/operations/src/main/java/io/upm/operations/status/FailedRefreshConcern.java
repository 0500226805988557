package io.upm.operations.status;

import io.upm.api.CloneStatus;
import io.upm.api.Conditions;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusRemedy;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.advice.ProblemFinder.Subject;
import java.util.List;
import java.util.Optional;

/** The problem of a clone that serves older data than its user has asked for. */
final class FailedRefreshConcern {
  private FailedRefreshConcern() {}

  static Optional<Concern> of(Snapshot snapshot) {
    return snapshot
        .related()
        .owningClone()
        .filter(clone -> clone.getStatus() != null && clone.getStatus().hasFailed())
        .map(clone ->
            new Concern(
                    Subject.of(clone).displayName(),
                    CloneStatus.COPIED + "=" + Conditions.FALSE,
                    "Failed",
                    clone.getStatus().message(),
                    /* since= */ null,
                    /* deadline= */ null,
                    "Fix the cause, and run: upm clone --refresh %s%s -n %s"
                        .formatted(
                            clone.getMetadata().getName(),
                            clone.getSpec().mask() == null ? "" : " --mask FILE",
                            clone.getMetadata().getNamespace()))
                .withRemedies(List.of(StatusRemedy.open(StatusRemedy.Page.CLONE))));
  }
}
