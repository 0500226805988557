package io.upm.runtime.unitset;

import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSetStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the {@code status.dataClaim} of each Unit in the status of its set, so that a Unit that was
 * deleted together with its PVC doesn't start empty when it is recreated. Has no side effects.
 *
 * <p>The recreated Unit has the value as an annotation until it reports a status of its own. A unit
 * that a scale-in removes is forgotten, so a later scale-out starts a new one.
 *
 * <p>Each Unit is also marked once its set has had data, because a backup tool saves no status.
 */
final class RememberedData {
  private RememberedData() {}

  /** Annotates the desired Units that don't know yet which data they had. */
  static void passOn(ObservedSet view, List<Unit> desired) {
    Map<String, String> recorded = recorded(view);
    for (Unit unit : desired) {
      String data = recorded.get(name(unit));
      if (data != null
          && view.unit(UnitLabels.ordinal(unit)).filter(RememberedData::hasReported).isEmpty()) {
        unit.getMetadata().getAnnotations().put(Names.ANNOTATION_PREVIOUS_DATA, data);
      }
      view.unit(UnitLabels.ordinal(unit))
          .flatMap(live -> markOfData(view, live))
          .ifPresent(
              uid -> unit.getMetadata().getAnnotations().put(Names.ANNOTATION_HAD_DATA, uid));
    }
  }

  /** A restored Unit keeps its original's UID until its status has taken that over. */
  private static Optional<String> markOfData(ObservedSet view, Unit live) {
    Optional<String> mark =
        Optional.ofNullable(live.getMetadata().getAnnotations().get(Names.ANNOTATION_HAD_DATA));
    boolean hadData = mark.isPresent() || view.units().stream().anyMatch(UnitState::isReady);
    return hadData && hasReported(live) ? Optional.ofNullable(live.getMetadata().getUid()) : mark;
  }

  /** Returns the set's next {@code status.dataClaims}. */
  static Map<String, String> next(ObservedSet view, SetDecision decision) {
    var claims = new TreeMap<>(recorded(view));
    // The spec of a halted set may be invalid, or may be reverted before it has any effect.
    if (!decision.isHalted()) {
      claims.keySet().retainAll(desiredNames(view, decision));
    }
    for (Unit unit : view.units()) {
      // A terminating Unit must not bring back what a scale-in has dropped.
      if (hasReported(unit) && !unit.isMarkedForDeletion()) {
        claims.compute(name(unit), (_, _) -> unit.getStatus().dataClaim());
      }
    }
    decision.removed().map(RememberedData::name).ifPresent(claims::remove);
    return claims;
  }

  /** The decision omits a terminating Unit, and may keep more units than the spec has. */
  private static Set<String> desiredNames(ObservedSet view, SetDecision decision) {
    String set = view.set().getMetadata().getName();
    return Stream.concat(
            IntStream.range(0, view.set().getSpec().units()).mapToObj(at -> Names.unit(set, at)),
            decision.units().stream().map(RememberedData::name))
        .collect(Collectors.toSet());
  }

  private static Map<String, String> recorded(ObservedSet view) {
    return Optional.ofNullable(view.set().getStatus())
        .map(UnitSetStatus::dataClaims)
        .orElse(Map.of());
  }

  private static boolean hasReported(Unit unit) {
    return unit.getStatus() != null && unit.getStatus().observedGeneration() != null;
  }

  private static String name(Unit unit) {
    return unit.getMetadata().getName();
  }
}
