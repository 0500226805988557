package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.backup.BackupAction;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.store.ObjectStore;
import java.time.InstantSource;
import java.util.function.Supplier;

/** A backup that the {@link FolderGuard} keeps out of a folder that another set owns. */
public abstract class GuardedBackupAction<P extends Record> extends BackupAction<P> {
  private final String engine;

  protected GuardedBackupAction(
      EngineDescriptor engine, String name, Class<P> parameters, InstantSource clock) {
    super(engine, name, parameters, clock);
    this.engine = engine.engine();
  }

  /**
   * Whether it continues the folder's newest backup, so that its set needs the folder to itself.
   */
  protected boolean isLogBackup() {
    return false;
  }

  @Override
  protected final void checkFolder(Place set, Supplier<ObjectStore> store, ActionContext context) {
    if (FolderGuard.isRegisteredByAgent(set, context)) {
      new FolderGuard().awaitBackup(set, store, context, clock());
    } else if (RegistrationReader.siteOf(context.instance()).isPresent()) {
      var records = FolderRecords.forAction(set, store.get());
      new ScheduledRegistration(records, engine, context, clock().instant())
          .requireOwnership(isLogBackup());
    }
  }
}
