package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import java.nio.file.Files;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a new archive generation if a standalone server's volume is older than its archive, as
 * after the restore of a snapshot. Such a server is never promoted, so it would write other WAL
 * under the archived names. Nothing is published before the archive's end is known.
 */
final class RollbackGuard {
  private static final Logger LOG = LoggerFactory.getLogger(RollbackGuard.class);

  private final AgentContext agent;
  private String checkedGeneration = "";
  private String newestArchived = "";

  RollbackGuard(AgentContext agent) {
    this.agent = agent;
  }

  /** Checks once for each generation that the server has completed the archive's last file. */
  void checkEndOfArchive(LogArchiveSettings settings, ReadyWal ready) {
    if (!appliesTo(settings.instance(), ready)) {
      return;
    }
    String generation = ArchiveGeneration.of(ready.data());
    var local = new LocalWal(ready.data());
    if (generation.equals(checkedGeneration) || local.writtenSegments().isEmpty()) {
      return;
    }
    String current = local.writtenSegments().getLast();
    String firstUnarchived =
        ready.names().stream()
            .filter(name -> name.matches(LocalWal.SEGMENT))
            .min(String::compareTo)
            .orElse(current);
    newestArchived = archive(settings, generation).newestVerifiedFile(firstUnarchived);
    if (newestArchived.compareTo(current) >= 0
        && !ready.names().contains(newestArchived)
        && newestArchived.compareTo(local.newestDone()) > 0) {
      branch(ready, generation);
    }
    checkedGeneration = generation;
  }

  /** The server may have overtaken the archive's end while the object store was unreachable. */
  boolean allows(LogArchiveSettings settings, ReadyWal ready, WalUploader.Upload upload) {
    boolean differs =
        upload.name().matches(LocalWal.SEGMENT)
            && upload.name().compareTo(newestArchived) <= 0
            && appliesTo(settings.instance(), ready)
            && upload.object().isPresent()
            && !archive(settings, checkedGeneration).hasSame(upload.name(), upload.object().get());
    if (differs) {
      branch(ready, checkedGeneration);
    }
    return !differs;
  }

  private static boolean appliesTo(Instance instance, ReadyWal ready) {
    return !PostgresEngine.isReplicated(instance.mode())
        && ready.equals(ReadyWal.of(instance))
        && !ready.isStandby()
        && Files.exists(ready.data().resolve(ArchiveGeneration.CONTROL_FILE));
  }

  private void branch(ReadyWal ready, String generation) {
    // A restore may have replaced the data in the meantime.
    if (generation.equals(ArchiveGeneration.of(ready.data()))) {
      LOG.warn("The volume is older than WAL archive {}, so a new archive starts.", generation);
      FileWork.run(
          "a new WAL archive can't be started", () -> ArchiveGeneration.branch(ready.data()));
    }
    newestArchived = "";
  }

  private WalArchive archive(LogArchiveSettings settings, String generation) {
    ObjectStore store = settings.store(agent);
    return new WalArchive(settings.backupLocation(store), generation, store);
  }
}
