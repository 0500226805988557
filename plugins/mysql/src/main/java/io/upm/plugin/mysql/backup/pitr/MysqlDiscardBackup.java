package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.DiscardBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.ownership.FolderGuard;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.time.InstantSource;

/** Deletes a backup, and then the continuously archived logs that no remaining one needs. */
public final class MysqlDiscardBackup implements AgentAction<SourceParameters> {
  private final DiscardBackup discard = BackupArchive.discardAction();
  private final InstantSource clock;

  public MysqlDiscardBackup(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public ActionDescriptor<SourceParameters> descriptor() {
    return discard.descriptor();
  }

  @Override
  public String description() {
    return discard.description();
  }

  @Override
  public ActionResult run(SourceParameters parameters, ActionContext context) {
    new FolderGuard().checkDeletion(parameters, context);
    ActionResult result = discard.run(parameters, context);
    Place backup = Place.of("source", parameters.source());
    new BinlogArchive(
            backup.parent(), AuthenticatedStore.forHousekeeping(parameters.store(context)))
        .pruneAfterRemoving(backup, context.instance(), clock.instant());
    return result;
  }
}
