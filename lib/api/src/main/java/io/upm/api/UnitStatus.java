package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The observed state of a Unit. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record UnitStatus(
    @JsonPropertyDescription("Generation of the spec that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription(
            "Pending: the Pod is not running yet. Running: the Pod is running. Ready:"
                + " the engine serves clients. Succeeded, Failed: the Pod has terminated."
                + " Unknown: its node or agent is unreachable.")
        @Nullable Phase phase,
    @JsonPropertyDescription(
            "State of the engine's process as reported by its agent: waiting,"
                + " initializing, starting, running, stopping, stopped, crashed or blocked."
                + " It is unknown while the agent is unreachable.")
        @Nullable String processState,
    @JsonPropertyDescription(
            "Machine-readable cause why the engine isn't running. EngineKilled: it got"
                + " SIGKILL, usually for lack of memory. VolumeAccessDenied: its user can't"
                + " write to the data volume. StartRefused: its configuration or its data"
                + " were refused. LimitRangeTooLow: the namespace's default"
                + " limits are below the engine's minimum. StorageClassMissing: a PVC has no existing StorageClass. Absent for other causes.")
        @Nullable String failureCause,
    @JsonPropertyDescription("Role as reported by the engine.") @Nullable String role,
    @JsonPropertyDescription("Number of engine starts since its container started.")
        @Nullable Integer engineStarts,
    @JsonPropertyDescription("Node that the Pod runs on, or last ran on.")
        @Nullable String nodeName,
    @JsonPropertyDescription("Ready condition of that node: True, False or Unknown.")
        @Nullable String nodeReady,
    @JsonPropertyDescription("Address of that node.") @Nullable String hostIP,
    @JsonPropertyDescription("Zone of that node, by its label topology.kubernetes.io/zone.")
        @Nullable String zone,
    @JsonPropertyDescription("Addresses of the Pod.") List<PodAddress> podIPs,
    @JsonPropertyDescription("Whether the engine's configuration matches the spec.")
        @Nullable ConfigSyncStatus configSyncStatus,
    @JsonPropertyDescription("The unit's PVCs.") List<ClaimStatus> persistentVolumeClaim,
    @JsonPropertyDescription(
            "Identifies the unit's data: the UID of its PVC, plus a counter if data"
                + " loss was accepted on that PVC before. Absent if the unit's topology"
                + " handles lost volumes. While it is set, the unit starts on an empty volume only"
                + " if another unit has its data, or if you accept the data loss.")
        @Nullable String dataClaim,
    @JsonPropertyDescription(
            "Version that the unit's data was prepared for, for engines that need this"
                + " step before an upgrade.")
        @Nullable String preparedFor,
    @JsonPropertyDescription(
            "The oldest version that can open the unit's data, if its plugin reports that."
                + " An older spec.version is refused, unless the unit can be re-cloned.")
        @Nullable String dataVersion,
    @JsonPropertyDescription(
            "Version that the server itself reports. With a custom image, it may differ from the declared one. Absent without a Pod.")
        @Nullable String runningVersion,
    @JsonPropertyDescription(
            "Memory limit that the unit's data needs, if its plugin reports that. A lower limit in the UnitSet is refused.")
        @Nullable String minimumMemory,
    @JsonPropertyDescription(
            "The set's archived logs, if this unit archives them as the primary, or did so last. The UnitSet has the resulting recovery window in status.coverage.window.")
        @Nullable LogArchiveStatus logArchive,
    @JsonPropertyDescription("The agent in the Pod.") @Nullable AgentStatus agent,
    @JsonPropertyDescription("What the unit is waiting for. Absent if it is not waiting.")
        @Nullable WaitingFor waitingFor,
    @JsonPropertyDescription(
            "Ready: the engine serves clients. EngineRunning: its process is running."
                + " AgentConnected: its agent is connected. PluginAvailable: the runtime has"
                + " a plugin for it. ConfigApplied: its configuration is in effect."
                + " CredentialsApplied: the engine accepts the passwords of a changed Secret."
                + " Updated: the Pod matches the template. StartFailed: only present while a"
                + " new template fails to start.")
        List<Condition> conditions) {

  /** The lifecycle phases of a Unit. */
  public enum Phase {
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("Running")
    RUNNING,
    @JsonProperty("Ready")
    READY,
    @JsonProperty("Succeeded")
    SUCCEEDED,
    @JsonProperty("Failed")
    FAILED,
    @JsonProperty("Unknown")
    UNKNOWN
  }

  /** An address of the Pod. */
  public record PodAddress(
      @JsonProperty("ip") @JsonPropertyDescription("IPv4 or IPv6 address.") String ip) {}

  /** Whether the configuration is in effect. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record ConfigSyncStatus(
      @JsonPropertyDescription("True, False or Unknown.") @Nullable String status,
      @JsonPropertyDescription("When the status last changed.") @Nullable String lastTransitionTime,
      @JsonPropertyDescription("Parameters whose new values take effect at the next restart.")
          List<String> pendingRestart,
      @JsonPropertyDescription(
              "Parameters that were changed in the running engine, outside of UPM.")
          List<String> drifted,
      @JsonPropertyDescription(
              "Running values of the parameters in pendingRestart and drifted, where the agent knows them.")
          Map<String, String> effective) {

    public ConfigSyncStatus {
      pendingRestart = Lists.copy(pendingRestart);
      drifted = Lists.copy(drifted);
      effective = Lists.copy(effective);
    }

    public ConfigSyncStatus(@Nullable String status, @Nullable String lastTransitionTime) {
      this(status, lastTransitionTime, List.of(), List.of(), Map.of());
    }
  }

  /** The status of a PVC. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record ClaimStatus(
      @JsonPropertyDescription("Name of the PVC.") String name,
      @JsonPropertyDescription("Name of the volume that it is bound to.")
          @Nullable String volumeName,
      @JsonPropertyDescription("Access modes.") List<String> accessModes,
      @JsonPropertyDescription("Capacity of the volume.") @Nullable ClaimCapacity capacity,
      @JsonPropertyDescription(
              "Pending, Bound or Lost, or Terminating while the PVC is being deleted.")
          @Nullable String phase,
      @JsonPropertyDescription(
              "Size that the volume should grow to, while it has less free space than the storage policy asks for.")
          @Nullable String neededSize,
      @JsonPropertyDescription("When the PVC was created.") @Nullable String creationTime) {

    /** The phase of a PVC that is being deleted. */
    public static final String TERMINATING = "Terminating";

    /** Creates the status of a PVC that needn't grow. */
    public ClaimStatus(
        String name,
        @Nullable String volumeName,
        List<String> accessModes,
        @Nullable ClaimCapacity capacity,
        @Nullable String phase) {
      this(name, volumeName, accessModes, capacity, phase, null, null);
    }

    public ClaimStatus {
      accessModes = Lists.copy(accessModes);
    }
  }

  /** The capacity of a PVC. */
  public record ClaimCapacity(
      @JsonProperty("storage") @JsonPropertyDescription("Size of the volume.") Quantity storage) {}

  /** The version, image and plugin of the agent. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record AgentStatus(
      @JsonPropertyDescription("Version of the agent.") @Nullable String version,
      @JsonPropertyDescription("Image of the agent.") @Nullable String image,
      @JsonPropertyDescription("Version of the plugin in use.") @Nullable String plugin,
      @JsonPropertyDescription(
              "Version of the agent's SPI. An agent of 0.4.0 has 0.1.4, and omits it.")
          @Nullable String spi) {}

  /** What an object is waiting for. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record WaitingFor(
      @JsonPropertyDescription("The state that UPM is waiting for.") String predicate,
      @JsonPropertyDescription("When the wait began.") String since,
      @JsonPropertyDescription("What you can do to end the wait. Absent if no action is needed.")
          @Nullable String unblock) {}

  public UnitStatus {
    podIPs = Lists.copy(podIPs);
    persistentVolumeClaim = Lists.copy(persistentVolumeClaim);
    conditions = Lists.copy(conditions);
  }
}
