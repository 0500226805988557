package io.upm.operations.advice;

import io.upm.api.UnitStatus.ClaimStatus;
import io.upm.operations.Fields;
import io.upm.operations.advice.ProblemFinder.Subject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the hint for a unit whose PVC is being deleted. It does no I/O. */
final class DeletedClaimHint {
  private DeletedClaimHint() {}

  /** Suggests deleting the Pod only if status shows that none of the deleted PVCs has a volume. */
  static String hintFor(Subject subject) {
    List<ClaimStatus> deleted = subject.facts().deletedClaims();
    if (deleted.isEmpty()) {
      return Hint.WAIT.render(subject);
    }
    String volumes =
        deleted.stream()
            .map(claim -> Fields.text(claim.volumeName()))
            .filter(volume -> !volume.isEmpty())
            .collect(Collectors.joining(" "));
    String claims =
        deleted.stream().map(claim -> "pvc/" + claim.name()).collect(Collectors.joining(" "));
    return volumes.isEmpty()
        ? Hint.NEW_CLAIM.render(subject)
        : Hint.KEEP_VOLUME.render(subject, Map.of("VOLUMES", volumes, "CLAIMS", claims));
  }
}
