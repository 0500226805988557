package io.upm.example.etcd;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.BackupAction;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;

/** The action {@code backup}, which uploads a snapshot to an object store. */
final class EtcdBackup extends BackupAction<BackupParameters> {
  static final String NAME = "backup";

  /** The name of a backup's only object. */
  static final String SNAPSHOT = "snapshot.db";

  EtcdBackup(InstantSource clock) {
    super(EtcdPlugin.DESCRIPTOR, NAME, BackupParameters.class, clock);
  }

  @Override
  public String description() {
    return "Uploads a snapshot of all keys to an object store.";
  }

  @Override
  public ActionResult run(BackupParameters parameters, ActionContext context) {
    return FileWork.get(
        "the snapshot can't be written to the data volume",
        () -> {
          try (NewBackup backup = begin(parameters, context);
              var staging = StagingFolder.make(context.instance().layout().data(), ".backup-")) {
            var tools = new EtcdTools(context);
            Path file = staging.path().resolve(SNAPSHOT);
            tools.save(file);
            Map<String, String> position = Map.of("revision", tools.revision(file));
            backup.putFile(SNAPSHOT, file);
            backup.publish(position);
            return backup.result(position);
          }
        });
  }
}
