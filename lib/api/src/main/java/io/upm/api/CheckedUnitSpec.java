package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;

/** The unit whose upgrade a check Unit checks. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CheckedUnitSpec(
    @Required @JsonPropertyDescription("Engine version that the unit has now.") String version,
    @Required @JsonPropertyDescription("Name of its UnitSet.") String set,
    @Required @JsonPropertyDescription("The unit itself.") CheckedMember unit,
    @JsonPropertyDescription(
            "Its memory limit after the upgrade, in bytes. It is 0 without a limit.")
        long memoryBytes,
    @JsonPropertyDescription(
            "Its CPU limit after the upgrade, in millicores. It is 0 without a limit.")
        long cpuMillis,
    @JsonPropertyDescription("All units of its set.") List<CheckedMember> peers) {
  public CheckedUnitSpec {
    peers = Lists.copy(peers);
  }

  /** A unit of the checked set. */
  public record CheckedMember(
      @Required @JsonPropertyDescription("Name of the Unit.") String name,
      @JsonPropertyDescription("Its ordinal.") int ordinal,
      @Required @JsonPropertyDescription("Its DNS name.") String host) {}
}
