package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of a Plugin. {@code version} and {@code digest} are persisted state: every
 * runtime replica activates exactly that build, also after a restart.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PluginPackageStatus(
    @JsonPropertyDescription("Generation of the spec that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("The active version. Absent until the first version is active.")
        @Nullable String version,
    @JsonPropertyDescription("SHA-256 of the active version's zip.") @Nullable String digest,
    @JsonInclude(JsonInclude.Include.ALWAYS)
        @JsonPropertyDescription("Number of UnitSets that use any version of this plugin.")
        int unitSets,
    @JsonPropertyDescription("What the plugin is waiting for. Absent if it is not waiting.")
        @Nullable Awaited waitingFor,
    @JsonPropertyDescription(
            "Cached versions: first the active one, then those that UnitSets pin or"
                + " that are available for a rollback without their source.")
        List<VersionStatus> versions,
    @JsonPropertyDescription(
            "Result of the last rollout. Absent for a version that was active before.")
        @Nullable Rollout rollout,
    @JsonPropertyDescription(
            "Ready: the version in the spec is active. Serving: some version of the"
                + " plugin is active. Healthy: calls to the plugin succeed.")
        List<Condition> conditions) {

  /** The lifecycle phases of a plugin version. */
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

  /** The status of one cached version. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record VersionStatus(
      @JsonPropertyDescription("Version of the plugin.") String version,
      @JsonPropertyDescription("SHA-256 of its zip.") String digest,
      @JsonPropertyDescription("Source that it was downloaded from.") @Nullable String source,
      @JsonPropertyDescription(
              "Resolved: known, but its zip is not downloaded. Verified: its zip has"
                  + " passed all checks. Active: accepts calls. Draining: accepts no new calls."
                  + " Unloaded: its class loader is closed. Reclaimed: it has been garbage"
                  + " collected. Leaked: something still refers to it.")
          Phase phase,
      @JsonPropertyDescription("SPI versions that it is compatible with.")
          @Nullable String apiRange,
      @JsonPropertyDescription("Engine that it manages.") @Nullable String engine,
      @JsonPropertyDescription("Release series of the engine that it supports.")
          List<String> engineVersions,
      @JsonPropertyDescription("Name of the trusted key that signed it.") @Nullable String signedBy,
      @JsonPropertyDescription("Result of the TCK when it was built, or why that is unknown.")
          @Nullable String tck,
      @JsonInclude(JsonInclude.Include.ALWAYS)
          @JsonPropertyDescription("Number of UnitSets that use it.")
          int unitSets,
      @JsonPropertyDescription("Number of calls still running while it drains.")
          @Nullable Integer inFlight,
      @JsonPropertyDescription("For a Leaked version: how to find out what keeps it in memory.")
          @Nullable String heldBy,
      @JsonPropertyDescription(
              "Misbehaviour that the runtime has contained, such as calls that hang or"
                  + " excessive logging.")
          @Nullable String trouble) {
    public VersionStatus {
      engineVersions = Lists.copy(engineVersions);
    }
  }

  /** The phases of a rollout. */
  public enum RolloutPhase {
    @JsonProperty("Canary")
    CANARY,
    @JsonProperty("Promoted")
    PROMOTED,
    @JsonProperty("RolledBack")
    ROLLED_BACK
  }

  /** The status of the latest rollout. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Rollout(
      @JsonPropertyDescription("Version that is or was rolled out.") String version,
      @JsonPropertyDescription("SHA-256 of its zip.") String digest,
      @JsonPropertyDescription("Generation of the spec that requested it.") long generation,
      @JsonPropertyDescription(
              "Canary: only some UnitSets use it so far. Promoted: all UnitSets that"
                  + " don't pin a version use it. RolledBack: it failed, the previous version"
                  + " is active, and it is not retried until the spec changes.")
          RolloutPhase phase,
      @JsonPropertyDescription("When that phase began.") String since,
      @JsonPropertyDescription("Number of UnitSets that use it during the Canary phase.")
          @Nullable Integer unitSets,
      @JsonPropertyDescription("Why it was rolled back.") @Nullable String reason) {}

  /** What the plugin is waiting for. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Awaited(
      @JsonPropertyDescription("The state that UPM is waiting for.") String predicate,
      @JsonPropertyDescription("When the wait began.") String since,
      @JsonPropertyDescription("What you can do to end the wait. Absent if no action is needed.")
          @Nullable String unblock) {}

  public PluginPackageStatus {
    versions = Lists.copy(versions);
    conditions = Lists.copy(conditions);
  }
}
