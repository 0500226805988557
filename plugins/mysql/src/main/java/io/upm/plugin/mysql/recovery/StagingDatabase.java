package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.recovery.RecoveryEngine;

/** The names of a recovery's staging objects, and of the locks that identify its sessions. */
record StagingDatabase(String id) {
  String name() {
    return RecoveryEngine.STAGING_PREFIX + id;
  }

  String tablePrefix() {
    return name() + "_";
  }

  String ddlLock() {
    return name() + ".ddl";
  }

  String rowsLock(int part) {
    return name() + ".rows" + part;
  }
}
