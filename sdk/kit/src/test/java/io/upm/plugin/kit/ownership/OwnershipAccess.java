package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.BackupManifest;
import java.time.Instant;

/** Opens this package to the tests that run it together with a standby's rounds. */
public final class OwnershipAccess {
  private OwnershipAccess() {}

  public static boolean isRegisteredByAgent(Place folder, ActionContext context) {
    return FolderGuard.isRegisteredByAgent(folder, context);
  }

  public static void registerForBackup(
      FolderRecords records, String engine, ActionContext context, Instant now, boolean isLog) {
    new ScheduledRegistration(records, engine, context, now).requireOwnership(isLog);
  }

  public static String siteOfRegistration(BackupManifest manifest) {
    return SetRegistration.decode(manifest.position()).site();
  }
}
