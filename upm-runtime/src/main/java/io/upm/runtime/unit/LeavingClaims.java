package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.Wanted;
import io.upm.runtime.unit.DecidePod.Verdict;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.runtime.unit.UnitDecision.PodStep;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Volume claims of a Unit that somebody has deleted. Kubernetes keeps them for as long as the Pod
 * uses them: its end is the end of the data, so it is for the user to bring about. Pure.
 */
final class LeavingClaims {
  private LeavingClaims() {}

  /** There only while a claim is being deleted. */
  static Optional<Wanted> condition(UnitView view) {
    List<PersistentVolumeClaim> leaving = of(view);
    return leaving.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Wanted.not(
                ConditionTypes.VOLUMES_KEPT,
                "BeingDeleted",
                "%s, and its volume with it when the Pod ends; %s"
                    .formatted(named(leaving), way(leaving))));
  }

  /** The same verdict, but that no Pod is ended or made while a claim of its is being deleted. */
  static Verdict spare(UnitView view, Verdict verdict) {
    List<PersistentVolumeClaim> leaving = of(view);
    if (leaving.isEmpty()) {
      return verdict;
    }
    return switch (verdict.step()) {
      case PodStep.Create create -> Verdict.await(Awaited.of(named(leaving)));
      case PodStep.Delete delete when !isEnding(delete.pod()) ->
          kept(
              view,
              delete.pod(),
              new Awaited(
                  "the Pod is kept, though %s, since %s".formatted(delete.reason(), named(leaving)),
                  way(leaving)
                      + "; to go on with an empty volume: kubectl delete pod "
                      + delete.pod().getMetadata().getName()));
      default -> verdict;
    };
  }

  private static Verdict kept(UnitView view, Pod pod, Awaited awaited) {
    return new Verdict(
        new PodStep.Keep(pod, Optional.empty(), DecidePod.isCurrent(view.unit(), pod)),
        Optional.of(awaited),
        Optional.empty(),
        false);
  }

  /** Whoever deleted the Pod has decided. */
  private static boolean isEnding(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() != null;
  }

  private static List<PersistentVolumeClaim> of(UnitView view) {
    return view.unit().getSpec().volumeClaimTemplates().stream()
        .map(template -> view.children().claims().get(ClaimObjects.name(view.unit(), template)))
        .filter(Objects::nonNull)
        .filter(claim -> claim.getMetadata().getDeletionTimestamp() != null)
        .toList();
  }

  private static String named(List<PersistentVolumeClaim> claims) {
    return claims.stream()
        .map(claim -> "volume claim %s is being deleted".formatted(claim.getMetadata().getName()))
        .collect(Collectors.joining(", "));
  }

  private static String way(List<PersistentVolumeClaim> claims) {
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
