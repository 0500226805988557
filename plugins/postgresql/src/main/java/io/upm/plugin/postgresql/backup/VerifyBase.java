package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.backup.VerifyBackup;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.BaseBackups;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.archive.ReleasedWal;
import io.upm.plugin.postgresql.archive.WalHistory;
import io.upm.plugin.postgresql.archive.WalReplayPath;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.Instance;
import java.util.HashMap;
import java.util.Optional;

/**
 * Verifies a backup by reading it. For a base backup it also reads everything else that a restore
 * would need.
 */
public final class VerifyBase implements AgentAction<SourceParameters> {
  private final VerifyBackup verify = new VerifyBackup(PostgresEngine.DESCRIPTOR);

  @Override
  public ActionDescriptor<SourceParameters> descriptor() {
    return verify.descriptor();
  }

  @Override
  public String description() {
    return "Reads a backup and the WAL archived since, and checks that both are"
        + " complete and intact.";
  }

  @Override
  public ActionResult run(SourceParameters parameters, ActionContext context) {
    ActionResult result = verify.run(parameters, context);
    FoundBackup backup = FoundBackup.find(parameters, PostgresEngine.DESCRIPTOR, context);
    if (!backup.manifest().method().equals(BaseBackups.METHOD)) {
      return result;
    }
    BaseFiles files = BaseFiles.of(backup, context);
    files.full().ifPresent(full -> full.check(bytes -> {}));
    WalHistory archive = files.wal(/* set= */ null, context);
    Optional<ReleasedWal> released = releasedInto(files, context.instance());
    WalReplayPath replayPath = archive.replayPath(files.point());
    long done = 0;
    for (String name : replayPath.names()) {
      context.progress(new Progress(done++, replayPath.files(), "reading WAL files"));
      archive.file(name, context).check(bytes -> {});
    }
    Optional<String> gap =
        replayPath.gap().or(() -> released.flatMap(wal -> wal.missingAfter(replayPath)));
    if (gap.isPresent()) {
      throw PluginException.user(
          "%s, but it can't be recovered to the current state: %s"
              .formatted(result.message(), gap.get()));
    }
    var values = new HashMap<>(result.values());
    values.put("walFiles", String.valueOf(replayPath.files()));
    return new ActionResult(result.message(), values);
  }

  /** The released WAL is known only if this unit's server archives into the backup's archive. */
  private static Optional<ReleasedWal> releasedInto(BaseFiles files, Instance instance) {
    var settings = ArchiveSettings.of(instance);
    ReadyWal ready = ReadyWal.of(instance);
    return settings.isEnabled()
            && settings
                .backupLocation(files.backup().store())
                .equals(files.backup().place().parent())
            && PostgresLayout.of(instance).exchange().hasData()
            && ArchiveGeneration.of(ready.data()).equals(files.point().generation())
        ? Optional.of(ReleasedWal.of(ready))
        : Optional.empty();
  }
}
