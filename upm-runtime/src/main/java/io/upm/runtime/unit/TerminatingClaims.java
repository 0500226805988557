package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.runtime.unit.DecidePod.Verdict;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.runtime.unit.UnitDecision.PodStep;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Protects a Unit's PVCs that someone has deleted. Kubernetes keeps such a PVC only as long as a
 * Pod uses it. Deleting the Pod would delete the data, so that is left to the user. Has no side
 * effects.
 */
final class TerminatingClaims {
  private TerminatingClaims() {}

  /** Returns the condition {@code VolumesKept}, only while a PVC is being deleted. */
  static Optional<DesiredCondition> condition(UnitView view) {
    List<PersistentVolumeClaim> terminating = terminatingClaims(view);
    if (isReplacement(terminating)) {
      return Optional.of(
          DesiredCondition.not(
              ConditionTypes.VOLUMES_KEPT, Reasons.REPLACING, describeReplacement(terminating)));
    }
    return terminating.isEmpty()
        ? Optional.empty()
        : Optional.of(
            DesiredCondition.not(
                ConditionTypes.VOLUMES_KEPT,
                "BeingDeleted",
                "%s, and its volume will be deleted when the Pod terminates; %s"
                    .formatted(describe(terminating), howToKeepData(terminating))));
  }

  /**
   * Overrides a verdict, so that no Pod is deleted or created while one of its PVCs is terminating.
   */
  static Verdict protectVolumes(UnitView view, Verdict verdict) {
    List<PersistentVolumeClaim> terminating = terminatingClaims(view);
    if (terminating.isEmpty()) {
      return verdict;
    }
    return switch (verdict.step()) {
      case PodStep.Create create -> Verdict.await(Awaited.of(describe(terminating)));
      case PodStep.Delete delete when isReplacement(terminating) && !isTerminating(delete.pod()) ->
          keepPod(view, delete.pod(), Awaited.of(describeReplacement(terminating)));
      case PodStep.Delete delete when !isTerminating(delete.pod()) ->
          keepPod(
              view,
              delete.pod(),
              new Awaited(
                  "the Pod needs to be replaced (%s), but is kept because %s"
                      .formatted(delete.reason(), describe(terminating)),
                  howToKeepData(terminating)
                      + "; to continue with an empty volume: kubectl delete pod "
                      + delete.pod().getMetadata().getName()));
      default -> verdict;
    };
  }

  private static Verdict keepPod(UnitView view, Pod pod, Awaited awaited) {
    return new Verdict(
        new PodStep.Keep(pod, Optional.empty(), DecidePod.isCurrent(view.unit(), pod)),
        Optional.of(awaited),
        Optional.empty(),
        false);
  }

  /** If the Pod is terminating, whoever deleted it has already made the decision. */
  private static boolean isTerminating(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() != null;
  }

  private static List<PersistentVolumeClaim> terminatingClaims(UnitView view) {
    return view.unit().getSpec().volumeClaimTemplates().stream()
        .map(template -> view.children().claims().get(ClaimObjects.name(view.unit(), template)))
        .filter(Objects::nonNull)
        .filter(claim -> claim.getMetadata().getDeletionTimestamp() != null)
        .toList();
  }

  private static boolean isReplacement(List<PersistentVolumeClaim> claims) {
    return !claims.isEmpty()
        && claims.stream()
            .allMatch(
                one -> one.getMetadata().getAnnotations().containsKey(Names.ANNOTATION_REPLACING));
  }

  private static String describeReplacement(List<PersistentVolumeClaim> claims) {
    return "UPM is replacing PVC %s to change the storage class or size. The unit is then re-cloned"
        .formatted(
            claims.stream()
                .map(claim -> claim.getMetadata().getName())
                .collect(Collectors.joining(" and ")));
  }

  private static String describe(List<PersistentVolumeClaim> claims) {
    return claims.stream()
        .map(claim -> "PVC %s is being deleted".formatted(claim.getMetadata().getName()))
        .collect(Collectors.joining(", "));
  }

  private static String howToKeepData(List<PersistentVolumeClaim> claims) {
    String volumes =
        claims.stream()
            .map(claim -> claim.getSpec().getVolumeName())
            .filter(Objects::nonNull)
            .collect(Collectors.joining(" "));
    return volumes.isEmpty()
        ? "there is no volume yet"
        : "to keep the data: kubectl patch pv %s --patch '%s'"
            .formatted(volumes, "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}");
  }
}
