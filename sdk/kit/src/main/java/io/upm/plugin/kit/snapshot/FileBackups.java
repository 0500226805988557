package io.upm.plugin.kit.snapshot;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.DiscardBackup;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.kit.backup.VerifyBackup;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.plugin.kit.ownership.GuardedDiscard;
import io.upm.plugin.kit.ownership.TakeOverFolderAtNextBackup;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.kit.volume.DiscardReplaced;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.CheckDescriptor;
import io.upm.spi.capability.BackupCapability;
import io.upm.spi.engine.EngineDescriptor;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The backups of an engine whose snapshot is one file: scheduled, encrypted and signed backups,
 * atomic restores, test restores, and the ownership of the set's folder in the bucket.
 */
public final class FileBackups {
  private static final String BACKUP = "backup";
  private static final String RESTORE = "restore";
  private static final String POSITION = "position";

  /** The host fills in the value of the same name from the backup's result. */
  public record CheckParameters(
      @JsonPropertyDescription("The position of the restored backup.") Optional<String> position) {}

  private FileBackups() {}

  public static BackupCapability of(
      EngineDescriptor engine, SnapshotFile snapshot, InstantSource clock) {
    return new BackupCapability(
        List.of(new Upload(engine, snapshot, clock)),
        new Restore(engine, snapshot, clock),
        new GuardedDiscard(new DiscardBackup(snapshot.fileName()::equals)),
        List.of(
            new VerifyBackup(engine),
            new Check(snapshot),
            new DiscardReplaced(),
            new TakeOverFolderAtNextBackup(clock)));
  }

  private static final class Upload extends GuardedBackupAction<BackupParameters> {
    private final SnapshotFile snapshot;

    Upload(EngineDescriptor engine, SnapshotFile snapshot, InstantSource clock) {
      super(engine, BACKUP, BackupParameters.class, clock);
      this.snapshot = snapshot;
    }

    @Override
    public ActionResult run(BackupParameters parameters, ActionContext context) {
      return FileWork.get(
          "the snapshot can't be written to the data volume",
          () -> {
            try (NewBackup backup = begin(parameters, context);
                var staging = StagingFolder.make(context.instance().layout().data(), ".backup-")) {
              Path file = staging.path().resolve(snapshot.fileName());
              context.progress(new Progress(0, 0, "taking the snapshot"));
              String saved = snapshot.save(file, context);
              Map<String, String> position = saved.isEmpty() ? Map.of() : Map.of(POSITION, saved);
              backup.putFile(snapshot.fileName(), file);
              backup.publish(position);
              return backup.result(position);
            }
          });
    }
  }

  private record Restore(EngineDescriptor engine, SnapshotFile snapshot, InstantSource clock)
      implements AgentAction<RestoreParameters> {

    @Override
    public ActionDescriptor<RestoreParameters> descriptor() {
      return new ActionDescriptor<>(
          RESTORE,
          RestoreParameters.class,
          /* destructive= */ true,
          ActionDescriptor.Engine.STOPPED,
          /* cancellable= */ true);
    }

    @Override
    public String description() {
      return "Replaces the unit's data with a backup. The old data is moved aside.";
    }

    @Override
    public boolean restores() {
      return true;
    }

    @Override
    public void precheck(RestoreParameters parameters, ActionContext context) {
      snapshot.data(context.instance()).checkOverwrite(parameters.overwrite());
      FoundBackup.find(parameters.from(), engine, context);
    }

    @Override
    public ActionResult run(RestoreParameters parameters, ActionContext context) {
      DataExchange exchange = snapshot.data(context.instance());
      ActionResult result =
          exchange
              .resume(RESTORE, parameters.overwrite())
              .orElseGet(() ->
                  replace(FoundBackup.find(parameters.from(), engine, context), exchange, context));
      snapshot.onRestored(context.instance());
      return result;
    }

    private ActionResult replace(FoundBackup backup, DataExchange exchange, ActionContext context) {
      // The volume holds the download and the new data directory at the same time.
      return exchange.replace(
          DataExchange.REPLACED,
          2 * backup.bytes(),
          clock,
          (newData, staging) -> {
            // The file may have the same name as the data directory.
            Path file = staging.resolve("download-" + snapshot.fileName());
            backup.getFile(
                snapshot.fileName(),
                file,
                bytes -> context.progress(new Progress(bytes, backup.bytes(), "downloading")));
            snapshot.restore(file, newData, backup.place().toString(), context);
            return new ActionResult(
                "backup %s is restored".formatted(backup.place()), backup.manifest().position());
          });
    }
  }

  private record Check(SnapshotFile snapshot) implements AgentAction<CheckParameters> {
    @Override
    public ActionDescriptor<CheckParameters> descriptor() {
      return new ActionDescriptor<>(
          "check-data",
          CheckParameters.class,
          /* destructive= */ false,
          ActionDescriptor.Engine.RUNNING,
          /* cancellable= */ false);
    }

    @Override
    public String description() {
      return "Checks the data of the running server, as after a test restore.";
    }

    @Override
    public Optional<CheckDescriptor> check() {
      return Optional.of(new CheckDescriptor(Set.of(BACKUP)));
    }

    @Override
    public ActionResult run(CheckParameters parameters, ActionContext context) {
      return new ActionResult(
          FileWork.get(
              "the data can't be checked", () -> snapshot.check(parameters.position(), context)),
          Map.of());
    }
  }
}
