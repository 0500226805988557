package io.upm.api;

/** The types of status conditions that controllers write and that clients read. */
public final class ConditionTypes {
  /** The object is ready for use. */
  public static final String READY = "Ready";

  /** The spec of a UnitSet passed validation. */
  public static final String VALID = "Valid";

  /** A UnitSet is rolling out a change. */
  public static final String PROGRESSING = "Progressing";

  /** A UnitSet or a topology needs help. Unlike the others, it is bad when true. */
  public static final String DEGRADED = "Degraded";

  /** A UnitSet has several units and no topology. It is true, or missing. */
  public static final String INDEPENDENT_UNITS = "IndependentUnits";

  /** A warning that a UnitSet's release series is no longer maintained. */
  public static final String END_OF_LIFE = "EndOfLife";

  /**
   * A UnitSet lacks defaults that a new one would get. The reason has their names, separated by
   * commas, and the message describes them.
   */
  public static final String OUTDATED_DEFAULTS = "OutdatedDefaults";

  /** Like {@link #OUTDATED_DEFAULTS}, for those that prevent a wrong result, a loss or a leak. */
  public static final String UNSAFE_DEFAULTS = "UnsafeDefaults";

  /** A Unit's database process is running. */
  public static final String ENGINE_RUNNING = "EngineRunning";

  /** The runtime is connected to a Unit's agent. */
  public static final String AGENT_CONNECTED = "AgentConnected";

  /** A plugin for a Unit's engine is loaded. */
  public static final String PLUGIN_AVAILABLE = "PluginAvailable";

  /** A Unit's engine runs with the desired configuration. */
  public static final String CONFIG_APPLIED = "ConfigApplied";

  /** A Unit's engine accepts the passwords in its Secret. */
  public static final String CREDENTIALS_APPLIED = "CredentialsApplied";

  /** A Unit's Pod matches its template. */
  public static final String UPDATED = "Updated";

  /** A Unit's volumes have the requested size, and are not full. */
  public static final String VOLUMES_SIZED = "VolumesSized";

  /** Present only while a Unit fails to start with a new template. It is Unknown at first. */
  public static final String START_FAILED = "StartFailed";

  /** Present only while a Unit's plugin requests a restart, which its set then performs. */
  public static final String RESTART_REQUESTED = "RestartRequested";

  /** Present only when false: one of a Unit's PVCs is being deleted. */
  public static final String VOLUMES_KEPT = "VolumesKept";

  /** Present only while a Unit's agent is outdated, or can't be upgraded. */
  public static final String AGENT_CURRENT = "AgentCurrent";

  /**
   * Present on a Unit only when false: its engine or image needs attention. It may still be ready.
   */
  public static final String HEALTHY = "Healthy";

  /** Repeats a Unit's {@code status.runningVersion} as its message. */
  public static final String RUNNING_VERSION = "RunningVersion";

  /**
   * Present on a Unit only when true: its engine writes values to the Pod's log until it restarts.
   */
  public static final String UNMASKED_OUTPUT = "UnmaskedOutput";

  /** Repeats a Unit's {@code status.minimumMemory} as its message. */
  public static final String MINIMUM_MEMORY = "MinimumMemory";

  /** Repeats a Unit's {@code status.logArchive} as text, while the Unit reports it. */
  public static final String RESTORABLE_UNTIL = "RestorableUntil";

  /** Replaces {@link #RESTORABLE_UNTIL} when the reports end. Its time is that of the last one. */
  public static final String LAST_RESTORABLE_UNTIL = "LastRestorableUntil";

  /**
   * Present on a Unit for a day after the kernel killed a process of its engine's container for
   * lack of memory. It is true, and its transition time is that of the latest kill.
   */
  public static final String OOM_KILLED = "OOMKilled";

  /** A topology's nodes are healthy and have their desired roles. */
  public static final String TOPOLOGY_READY = "TopologyReady";

  /** A topology's Services match its nodes' roles. It is missing if those couldn't be observed. */
  public static final String RESOURCE_READY = "ResourceReady";

  /** A topology is paused: UPM observes it, but changes nothing. */
  public static final String PAUSED = "Paused";

  /** A Backup passed its verification. */
  public static final String VERIFIED = "Verified";

  /** The latest Backup of a BackupSchedule succeeded. */
  public static final String LAST_BACKUP_SUCCEEDED = "LastBackupSucceeded";

  /** A warning that one node or one zone has all units of a UnitSet. It is true, or missing. */
  public static final String SINGLE_FAILURE_DOMAIN = "SingleFailureDomain";

  /**
   * True on a UnitSet that has or awaits SharedPodTemplates. The reason is Applied, Updating or
   * Waiting.
   */
  public static final String SHARED_POD_TEMPLATES = "SharedPodTemplates";

  /** True on a standby of another set, false on a source of standbys, and otherwise absent. */
  public static final String STANDBY = "Standby";

  /** Present on a Project only when false: its namespace has no Pod Security level. */
  public static final String POD_SECURITY_ENFORCED = "PodSecurityEnforced";

  private ConditionTypes() {}
}
