package io.upm.plugin.mysql;

/** The names of the actions that several packages refer to. Manifests have those of backups. */
public final class MysqlActions {
  public static final String CLONE = "clone";
  public static final String FULL_BACKUP = "full-backup";
  public static final String LOGICAL_BACKUP = "logical-backup";
  public static final String PHYSICAL_BACKUP = "physical-backup";
  public static final String RESTORE = "restore";
  public static final String RESTORE_DATABASE = "restore-database";

  private MysqlActions() {}
}
