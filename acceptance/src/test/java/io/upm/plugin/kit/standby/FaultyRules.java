package io.upm.plugin.kit.standby;

import io.upm.records.standby.PrimaryClaim;

/** The rules of 0.3.0, which the simulation's mutants call instead of the fixed ones. */
final class FaultyRules {
  private FaultyRules() {}

  /** The follower promoted a fenced unit like any standby. */
  static boolean isFenced(StandbyState unusedState) {
    return false;
  }

  /** A set's identity was its folder. */
  static boolean isFor(StandbyUnit unit, PrimaryClaim claim, boolean unusedHasAsked) {
    return claim.names(unit.folder().toString());
  }
}
