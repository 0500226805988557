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
 * What belongs to unit-operator, which had the same resource kinds before UPM. Its databases run on
 * without it. Were one of its Pods replaced, clients would be cut off, and an engine whose volume
 * is laid out otherwise would begin without data. So nothing of it is changed, whoever runs
 * meanwhile; its status isn't written either, as that operator would write it back, time and again.
 */
public final class FormerOperator {
  /** It reaches a database through a container of this name, so each of its Pods has one. */
  private static final String AGENT = "unit-agent";

  /** Its webhook puts them on every UnitSet, before there are Units. */
  private static final String FINALIZERS = "unit-operator/";

  /** Objects of which it was told, by uid. */
  private final Set<String> told = ConcurrentHashMap.newKeySet();

  /** Whether that operator made a Unit, or is meant to run it. */
  public static boolean runs(Unit unit) {
    return unit.getSpec() != null
        && unit.getSpec().template() != null
        && hasAgent(unit.getSpec().template().spec());
  }

  /**
   * Whether that operator runs a UnitSet.
   *
   * @param units those that the set controls
   */
  public static boolean runs(UnitSet set, Collection<Unit> units) {
    return units.isEmpty()
        ? isMarked(set) && !isKnown(set)
        : units.stream().anyMatch(FormerOperator::runs);
  }

  /** Whether UPM has looked after it: only UPM tells whether a spec is valid. */
  private static boolean isKnown(UnitSet set) {
    return set.getStatus() != null
        && Conditions.find(set.getStatus().conditions(), ConditionTypes.VALID).isPresent();
  }

  /** Whether its webhook saw an object. */
  public static boolean isMarked(HasMetadata object) {
    return object.getMetadata().getFinalizers().stream()
        .anyMatch(one -> one.startsWith(FINALIZERS));
  }

  /**
   * Whether it has begun what a call says. It writes no phase; what was begun already, such as a
   * restore, must never be done again.
   */
  public static boolean hasBegun(GrpcCall call) {
    return call.getStatus() != null
        && call.getStatus().phase() == null
        && call.getStatus().startTime() != null;
  }

  /** What is to be told of an object that is left alone; empty when that was done. */
  public Optional<Note> note(HasMetadata object) {
    return told.add(object.getMetadata().getUid())
        ? Optional.of(
            new Note(
                false,
                "LeftAlone",
                "unit-operator runs this database, so UPM changes nothing about it: docs/migrate.md"
                    + " says how to move its data"))
        : Optional.empty();
  }

  private static boolean hasAgent(PodSpec spec) {
    return spec != null
        && spec.getContainers().stream().anyMatch(container -> AGENT.equals(container.getName()));
  }
}
