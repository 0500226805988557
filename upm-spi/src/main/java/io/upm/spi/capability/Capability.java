package io.upm.spi.capability;

/**
 * A feature that UPM offers for an engine. The host turns it into actions, and lists it in the
 * Engine object. The tool, the console and the webhook offer and refuse from that list.
 *
 * <p>Creating a capability must be cheap and do no I/O, because the runtime does that too. Its
 * methods that take an {@link io.upm.spi.action.ActionContext} run in the agent, and report a
 * failure with a {@link io.upm.spi.PluginException}.
 */
public sealed interface Capability
    permits ActivityCapability,
        BackupCapability,
        ImportCapability,
        LogArchiveCapability,
        OnlineUpgradeCapability,
        RecoveryCapability,
        SnapshotCapability,
        StandbyCapability,
        UpgradeCheckCapability {

  /** The kinds of capabilities. A plugin has at most one of each. */
  enum Kind {
    BACKUPS("backups"),
    LOG_ARCHIVE("logArchive"),
    RECOVERY("recovery"),
    IMPORT("import"),
    STANDBY("standby"),
    ACTIVITY("activity"),
    UPGRADE_CHECK("upgradeCheck"),
    ONLINE_UPGRADE("onlineUpgrade"),
    SNAPSHOTS("snapshots");

    private final String id;

    Kind(String id) {
      this.id = id;
    }

    /** Returns its name in the Engine object. */
    public String id() {
      return id;
    }
  }

  /** Returns its kind. Only the types of this package override it. */
  Kind kind();

  /**
   * Whether sets in this mode have it.
   *
   * @param mode {@code spec.topology.mode}; empty for none
   */
  default boolean isOfferedIn(String mode) {
    return true;
  }
}
