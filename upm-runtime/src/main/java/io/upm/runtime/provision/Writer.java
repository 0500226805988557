package io.upm.runtime.provision;

import java.util.List;
import java.util.Optional;

/**
 * The Unit that accepts a UnitSet's writes. Pure.
 *
 * @param unit its name, if it can run a call now
 * @param awaited the awaited state; empty if there is a unit
 */
record Writer(Optional<String> unit, String awaited) {

  /** A Unit of the set. */
  record Candidate(String name, boolean ready) {}

  /**
   * Finds the primary.
   *
   * @param units all Units of the set
   * @param source the primary according to the topology, an empty string while there is none;
   *     absent without a topology
   */
  static Writer pick(String set, List<Candidate> units, Optional<String> source) {
    if (units.isEmpty()) {
      return awaits("UnitSet %s has a Unit".formatted(set));
    }
    if (source.isEmpty() && units.size() > 1) {
      // Without a topology, each Unit may be an independent database, so none can be chosen.
      return awaits("UnitSet %s has a topology, which determines its primary".formatted(set));
    }
    String wanted = source.orElseGet(() -> units.getFirst().name());
    if (wanted.isEmpty()) {
      return awaits("UnitSet %s has a primary".formatted(set));
    }
    return units.stream()
        .filter(unit -> unit.name().equals(wanted))
        .findFirst()
        .map(unit ->
            unit.ready()
                ? new Writer(Optional.of(unit.name()), "")
                : awaits("the primary, Unit %s, is ready".formatted(wanted)))
        .orElseGet(() ->
            awaits(
                "a Unit of UnitSet %s is the primary, which is currently %s"
                    .formatted(set, wanted)));
  }

  private static Writer awaits(String what) {
    return new Writer(Optional.empty(), what);
  }
}
