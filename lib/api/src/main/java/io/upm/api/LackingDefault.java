package io.upm.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A default that a new UnitSet gets, and that is not in effect for this one. */
public record LackingDefault(
    @JsonPropertyDescription("Name of the default, as in the annotation upm.io/adopt-defaults.")
        String name,
    @JsonPropertyDescription("Whether it prevents a wrong result, a loss or a leak.")
        boolean unsafe,
    @JsonPropertyDescription("Whether the set has adopted it, and it has yet to take effect.")
        boolean adopted,
    @JsonPropertyDescription("What makes it take effect: Adoption, Restart or StopAndStart.")
        String takesEffectWith,
    @JsonPropertyDescription("The risk, and what the default changes.") String message) {
  public static final String ADOPTION = "Adoption";
  public static final String RESTART = "Restart";
  public static final String STOP_AND_START = "StopAndStart";

  /** Whether it is adopted, and waits for this step. */
  public boolean awaits(String step) {
    return adopted && step.equals(takesEffectWith);
  }
}
