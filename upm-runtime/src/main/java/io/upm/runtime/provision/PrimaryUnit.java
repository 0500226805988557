package io.upm.runtime.provision;

import java.util.List;
import java.util.Optional;

/**
 * The Unit that accepts a UnitSet's writes. Has no side effects.
 *
 * @param unit its name, if it can run a call now
 * @param awaited the awaited state; empty if there is a unit
 * @param isStandby whether the primary is in another cluster
 */
record PrimaryUnit(Optional<String> unit, String awaited, boolean isStandby) {
  PrimaryUnit(Optional<String> unit, String awaited) {
    this(unit, awaited, /* isStandby= */ false);
  }

  /** A Unit of the set. */
  record Candidate(String name, boolean ready) {}

  /**
   * Finds the primary.
   *
   * @param units all Units of the set
   * @param source the primary according to the topology, an empty string while there is none;
   *     absent without a topology
   */
  static PrimaryUnit pick(String set, List<Candidate> units, Optional<String> source) {
    if (units.isEmpty()) {
      return awaits("UnitSet %s has a Unit".formatted(set));
    }
    if (source.isEmpty() && units.size() > 1) {
      // Without a topology, each Unit may be an independent database, so none can be chosen.
      return awaits("UnitSet %s has a topology, which determines its primary".formatted(set));
    }
    String primary = source.orElseGet(() -> units.getFirst().name());
    if (primary.isEmpty()) {
      return awaits("UnitSet %s has a primary".formatted(set));
    }
    return units.stream()
        .filter(unit -> unit.name().equals(primary))
        .findFirst()
        .map(unit ->
            unit.ready()
                ? new PrimaryUnit(Optional.of(unit.name()), "")
                : awaits("the primary, Unit %s, is ready".formatted(primary)))
        .orElseGet(() ->
            awaits(
                "a Unit of UnitSet %s is the primary, which is currently %s"
                    .formatted(set, primary)));
  }

  static PrimaryUnit ofStandby(String set) {
    return new PrimaryUnit(
        Optional.empty(), "UnitSet %s is promoted".formatted(set), /* isStandby= */ true);
  }

  /** An online upgrade replicates neither roles nor DDL. */
  static PrimaryUnit inUpgrade(String set) {
    return awaits("the online upgrade of UnitSet %s is finished or cancelled".formatted(set));
  }

  private static PrimaryUnit awaits(String predicate) {
    return new PrimaryUnit(Optional.empty(), predicate);
  }
}
