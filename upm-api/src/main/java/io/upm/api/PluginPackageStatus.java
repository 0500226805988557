package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the runtime did with a Plugin. {@code version} and {@code digest} are its memory: every
 * replica, and every runtime after a restart, serves exactly that build.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PluginPackageStatus(
    @JsonPropertyDescription("Generation of the spec that this status is about.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Version that serves; not there before the first one.")
        @Nullable String version,
    @JsonPropertyDescription("SHA-256 of its zip.") @Nullable String digest,
    @JsonInclude(JsonInclude.Include.ALWAYS)
        @JsonPropertyDescription("UnitSets that versions of this plugin serve.")
        int unitSets,
    @JsonPropertyDescription("What is awaited; not there while nothing is.")
        @Nullable Awaited waitingFor,
    @JsonPropertyDescription(
            "Cached versions: first the one that serves, then those that UnitSets name, or that"
                + " can be restored without their source.")
        List<VersionStatus> versions,
    @JsonPropertyDescription(
            "Result of the last rollout; missing for a version that served before.")
        @Nullable Rollout rollout,
    @JsonPropertyDescription(
            "Ready: the version that the spec wants serves. Serving: a version of the plugin serves."
                + " Healthy: its calls succeed.")
        List<Condition> conditions) {

  /** Where a version is between its source and its end. */
  public enum Phase {
    @JsonProperty("Resolved")
    RESOLVED,
    @JsonProperty("Verified")
    VERIFIED,
    @JsonProperty("Active")
    ACTIVE,
    @JsonProperty("Draining")
    DRAINING,
    @JsonProperty("Unloaded")
    UNLOADED,
    @JsonProperty("Reclaimed")
    RECLAIMED,
    @JsonProperty("Leaked")
    LEAKED
  }

  /** One version. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record VersionStatus(
      @JsonPropertyDescription("Version of the plugin.") String version,
      @JsonPropertyDescription("SHA-256 of its zip.") String digest,
      @JsonPropertyDescription("Where it came from.") @Nullable String source,
      @JsonPropertyDescription(
              "Resolved: known, but its zip isn't here. Verified: its zip has passed all checks."
                  + " Active: takes calls. Draining: takes no new calls. Unloaded: its class"
                  + " loader is closed. Reclaimed: nothing of it is left in memory. Leaked:"
                  + " something still refers to it.")
          Phase phase,
      @JsonPropertyDescription("SPI versions that it works with.") @Nullable String apiRange,
      @JsonPropertyDescription("Engine that it serves.") @Nullable String engine,
      @JsonPropertyDescription("Series of the engine that it serves.") List<String> engineVersions,
      @JsonPropertyDescription("Name of the trusted key that its signature is of.")
          @Nullable String signedBy,
      @JsonPropertyDescription("What the TCK proved when it was built, or why that isn't known.")
          @Nullable String tck,
      @JsonInclude(JsonInclude.Include.ALWAYS) @JsonPropertyDescription("UnitSets that it serves.")
          int unitSets,
      @JsonPropertyDescription("Calls that are inside it while it drains.")
          @Nullable Integer inFlight,
      @JsonPropertyDescription("For a Leaked version: how to find out what keeps it in memory.")
          @Nullable String heldBy,
      @JsonPropertyDescription(
              "Misbehaviour that the runtime contains, such as calls that don't end, or too much"
                  + " log output.")
          @Nullable String trouble) {
    public VersionStatus {
      engineVersions = Lists.copy(engineVersions);
    }
  }

  /** How far a roll-out came. */
  public enum RolloutPhase {
    @JsonProperty("Canary")
    CANARY,
    @JsonProperty("Promoted")
    PROMOTED,
    @JsonProperty("RolledBack")
    ROLLED_BACK
  }

  /** What became of the version that was rolled out last. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Rollout(
      @JsonPropertyDescription("Version that is or was rolled out.") String version,
      @JsonPropertyDescription("SHA-256 of its zip.") String digest,
      @JsonPropertyDescription("Generation of the spec that wanted it.") long generation,
      @JsonPropertyDescription(
              "Canary: serves some UnitSets first. Promoted: serves all that follow the plugin. RolledBack: failed; the one before it"
                  + " serves, and it isn't tried again until the spec changes.")
          RolloutPhase phase,
      @JsonPropertyDescription("When that phase began.") String since,
      @JsonPropertyDescription("UnitSets that it serves while it is a Canary.")
          @Nullable Integer unitSets,
      @JsonPropertyDescription("Why it was rolled back.") @Nullable String reason) {}

  /** What is awaited. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Awaited(
      @JsonPropertyDescription("What is awaited.") String predicate,
      @JsonPropertyDescription("Since when it is awaited.") String since,
      @JsonPropertyDescription("What you can do; missing when there is nothing to do.")
          @Nullable String unblock) {}

  public PluginPackageStatus {
    versions = Lists.copy(versions);
    conditions = Lists.copy(conditions);
  }
}
