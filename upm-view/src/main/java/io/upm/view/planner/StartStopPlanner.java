package io.upm.view.planner;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.view.ViewException;
import io.upm.view.operation.MoveMark;
import io.upm.view.operation.Patches;
import io.upm.view.operation.SetEdit;
import io.upm.view.operation.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Plans the patches that stop, hibernate or start a UnitSet or one of its units, in the order of
 * sending.
 */
public final class StartStopPlanner {
  private StartStopPlanner() {}

  /** A merge patch of one object in the target's namespace. */
  public record Patch(Class<? extends HasMetadata> kind, String name, ObjectNode body) {}

  /** Stops the primary last. */
  public static List<Patch> stop(Target target) {
    return startup(target.replicasFirst(), Patches.startup(false));
  }

  public static Patch hibernate(Target target) {
    requireHibernationCanChange(target);
    return new Patch(UnitSet.class, target.name(), Patches.hibernation(true));
  }

  /**
   * Starts the primary first.
   *
   * @param acceptedLosses the units that may start without their data, each with its lost PVC
   */
  public static List<Patch> start(Target target, Map<String, String> acceptedLosses) {
    var patches = new ArrayList<Patch>();
    // The mark goes first, so that a move can't continue from a source that accepts writes again.
    if (target.set().flatMap(MoveMark::of).isPresent()) {
      patches.add(new Patch(UnitSet.class, target.setName(), MoveMark.removal()));
    }
    if (target.hibernates()) {
      requireHibernationCanChange(target);
      patches.add(new Patch(UnitSet.class, target.name(), Patches.hibernation(false)));
    }
    acceptedLosses.forEach(
        (unit, pvc) -> patches.add(new Patch(Unit.class, unit, Patches.dataLossAcceptance(pvc))));
    patches.addAll(startup(target.replicasFirst().reversed(), Patches.startup(true)));
    return patches;
  }

  private static List<Patch> startup(List<Unit> units, ObjectNode body) {
    return units.stream()
        .map(unit -> new Patch(Unit.class, unit.getMetadata().getName(), body))
        .toList();
  }

  private static void requireHibernationCanChange(Target target) {
    UnitSet set =
        target
            .set()
            .orElseThrow(() ->
                new ViewException(
                    ViewException.Kind.INVALID,
                    "only a UnitSet can hibernate, and %s has none".formatted(target.name())));
    Optional<String> database = SetEdit.databaseOf(set);
    if (!target.whole() || database.isPresent()) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "%s hibernates only together with UnitSet %s. Name that instead"
              .formatted(target.name(), database.orElse(target.setName())));
    }
    if (set.getSpec().pause()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%1$s is paused, so its hibernation can't change. Resume it first: upm resume %1$s -n %2$s"
              .formatted(target.name(), target.namespace()));
    }
  }
}
