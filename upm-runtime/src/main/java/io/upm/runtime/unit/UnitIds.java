package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.runtime.unit.pod.PodIds;
import java.util.Optional;
import java.util.TreeMap;

/** Decides which {@link PodIds} a Unit has: those that it started with. Has no side effects. */
final class UnitIds {
  private UnitIds() {}

  /** Whether the Unit has no ConfigMap or PVC yet that fixes its ids. */
  static boolean canBeChosen(UnitView.Children children) {
    return children.configMap().isEmpty() && children.claims().isEmpty();
  }

  /** Returns a Unit's ids, or empty if it uses the engine's own. */
  static Optional<PodIds> of(UnitView view) {
    UnitView.Children children = view.children();
    if (canBeChosen(children)) {
      return view.placement().ids();
    }
    return children.configMap().isPresent()
        ? PodIds.fromAnnotation(children.configMap().get())
        : new TreeMap<>(children.claims())
            .values().stream().flatMap(claim -> PodIds.fromAnnotation(claim).stream()).findFirst();
  }

  /**
   * Records the Unit's ids on an object that is about to be applied, unless they are the engine's.
   */
  static <T extends HasMetadata> T annotate(UnitView view, T desired) {
    of(view).ifPresent(ids -> ids.annotate(desired));
    return desired;
  }
}
