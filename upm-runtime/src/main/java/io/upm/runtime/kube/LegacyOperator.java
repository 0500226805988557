package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.kube.Events.Note;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Recognizes objects of unit-operator, which used the same CRDs before UPM.
 *
 * <p>Its databases keep running without it. Replacing one of their Pods would cut off clients, and
 * an engine with a different volume layout would start without data. So UPM changes nothing about
 * these objects, whether or not that operator is running. It doesn't write their status either,
 * because that operator would keep overwriting it.
 */
public final class LegacyOperator {
  /**
   * That operator reaches a database through a container of this name, so all its Pods have one.
   */
  private static final String AGENT_CONTAINER = "unit-agent";

  /** Its webhook puts such finalizers on every UnitSet, before any Unit exists. */
  private static final String FINALIZER_PREFIX = "unit-operator/";

  /** The UIDs of the objects that already got their Event. */
  private final Set<String> notified = ConcurrentHashMap.newKeySet();

  /** Whether that operator created a Unit, or is meant to run it. */
  public static boolean manages(Unit unit) {
    return unit.getSpec() != null
        && unit.getSpec().template() != null
        && hasAgent(unit.getSpec().template().spec());
  }

  /**
   * Whether that operator manages a UnitSet.
   *
   * @param units the Units that the set controls
   */
  public static boolean manages(UnitSet set, Collection<Unit> units) {
    return units.isEmpty()
        ? hasLegacyFinalizer(set) && !wasReconciledByUpm(set)
        : units.stream().anyMatch(LegacyOperator::manages);
  }

  /** Only UPM writes the condition {@code Valid}. */
  private static boolean wasReconciledByUpm(UnitSet set) {
    return set.getStatus() != null
        && Conditions.find(set.getStatus().conditions(), ConditionTypes.VALID).isPresent();
  }

  /** Whether that operator's webhook has processed an object. */
  public static boolean hasLegacyFinalizer(HasMetadata object) {
    return object.getMetadata().getFinalizers().stream()
        .anyMatch(one -> one.startsWith(FINALIZER_PREFIX));
  }

  /**
   * Whether that operator has started a call. It writes no phase. A call that was started, such as
   * a restore, must never run again.
   */
  public static boolean hasStarted(GrpcCall call) {
    return call.getStatus() != null
        && call.getStatus().phase() == null
        && call.getStatus().startTime() != null;
  }

  /** Returns the Event for an object that is left alone, only the first time. */
  public Optional<Note> noteOnce(HasMetadata object) {
    return notified.add(object.getMetadata().getUid())
        ? Optional.of(
            new Note(
                false,
                "LeftAlone",
                "unit-operator manages this database, so UPM changes nothing about it: see"
                    + " docs/setup/migrate.md for how to move its data"))
        : Optional.empty();
  }

  private static boolean hasAgent(PodSpec spec) {
    return spec != null
        && spec.getContainers().stream()
            .anyMatch(container -> AGENT_CONTAINER.equals(container.getName()));
  }
}
