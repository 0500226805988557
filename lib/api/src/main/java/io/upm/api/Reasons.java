package io.upm.api;

/** Reasons of status conditions that programs branch on. */
public final class Reasons {
  /** {@link ConditionTypes#CONFIG_APPLIED}: the whole configuration is in effect. */
  public static final String APPLIED = "Applied";

  /**
   * {@link ConditionTypes#CONFIG_APPLIED}: it was applied, but someone has since changed a setting
   * directly in the engine.
   */
  public static final String DRIFTED = "Drifted";

  /** {@link ConditionTypes#CONFIG_APPLIED}: some settings take effect at the next restart. */
  public static final String RESTART_NEEDED = "RestartNeeded";

  /** Of {@code RestartRequested}: the restart doesn't wait for the maintenance window. */
  public static final String URGENT = "Urgent";

  /** {@link ConditionTypes#CONFIG_APPLIED}: the agent has not received or applied it yet. */
  public static final String HANDING_OVER = "HandingOver";

  /** {@link ConditionTypes#DEGRADED}: the check or the backup before an upgrade has failed. */
  public static final String UPGRADE_CHECK_FAILED = "UpgradeCheckFailed";

  /** {@link ConditionTypes#DEGRADED}: an irreversible upgrade waits for a backup or for consent. */
  public static final String IRREVERSIBLE_UPGRADE = "IrreversibleUpgrade";

  /** {@link ConditionTypes#DEGRADED}: a unit could not start, and has its previous template. */
  public static final String ROLLED_BACK = "RolledBack";

  /** {@link ConditionTypes#DEGRADED}: a unit can't start, and can't be rolled back either. */
  public static final String START_FAILED = "StartFailed";

  /** {@link ConditionTypes#START_FAILED}: the engine has exited repeatedly. */
  public static final String CRASHED = "Crashed";

  /** {@link ConditionTypes#READY}: the data volume is gone, and its replacement is empty. */
  public static final String DATA_LOST = "DataLost";

  /** {@link ConditionTypes#AGENT_CONNECTED}: the Pod's node is building the engine's image. */
  public static final String BUILDING_IMAGE = "BuildingImage";

  /** {@link ConditionTypes#AGENT_CONNECTED}: the Pod's node says that it can't get the image. */
  public static final String IMAGE_UNAVAILABLE = "ImageUnavailable";

  /** An object lacks a protection that its spec has not declined. Waiting doesn't change that. */
  public static final String NOT_CHOSEN = "NotChosen";

  private Reasons() {}

  /** A Unit has no Pod, because its spec asks for hibernation. */
  public static final String HIBERNATED = "Hibernated";

  /**
   * A Unit's volumes differ from their templates in a way that needs new PVCs, and the data would
   * fit.
   */
  public static final String NEEDS_REPLACEMENT = "NeedsReplacement";

  /** {@link ConditionTypes#VOLUMES_KEPT}: UPM itself has deleted the PVCs, to replace them. */
  public static final String REPLACING = "Replacing";

  /** A UnitSet's rollout waits for its maintenance window. */
  public static final String DEFERRED = "Deferred";

  /** A UnitSet's deletion waits for its final backup, or for the end of its protection. */
  public static final String DELETING = "Deleting";

  /** The Event of a Database or DatabaseUser that is deleted without its pending drop. */
  public static final String NOT_DROPPED = "NotDropped";
}
