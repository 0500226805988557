package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;

/** Opens this package to the tests that run it together with a standby's rounds. */
public final class OwnershipAccess {
  private OwnershipAccess() {}

  public static boolean isRegisteredByAgent(Place folder, ActionContext context) {
    return FolderGuard.isRegisteredByAgent(folder, context);
  }

  public static void awaitBackup(
      FolderGuard guard,
      Place folder,
      Supplier<ObjectStore> bucket,
      ActionContext context,
      InstantSource clock) {
    guard.awaitBackup(folder, bucket, context, clock);
  }

  public static void registerForBackup(
      FolderRecords records, String engine, ActionContext context, Instant now, boolean isLog) {
    new ScheduledRegistration(records, engine, context, now).requireOwnership(isLog);
  }

  public static String siteOfRegistration(BackupManifest manifest) {
    return SetRegistration.decode(manifest.position()).site();
  }
}
