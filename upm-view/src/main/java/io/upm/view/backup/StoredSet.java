package io.upm.view.backup;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The backups of one UnitSet in a bucket.
 *
 * @param backups oldest first
 * @param logArchive whether there is an archive of logs that the agents wrote continuously
 */
public record StoredSet(
    String namespace, String name, List<StoredBackup> backups, boolean logArchive) {
  public StoredSet {
    backups =
        backups.stream()
            .sorted(Comparator.comparing(StoredBackup::time).thenComparing(StoredBackup::id))
            .toList();
  }

  /** Returns the time up to which log backups reach, if there are any. */
  public Optional<Instant> logsUntil() {
    return backups.reversed().stream()
        .filter(backup -> backup.content() == StoredBackup.Content.LOGS)
        .map(StoredBackup::time)
        .findFirst();
  }

  /**
   * Returns the last backup of the database that had this name before the one of {@code backup}. An
   * empty set that was recreated after a disaster has the newest backup, which is the wrong one to
   * restore.
   */
  public Optional<StoredBackup> lastOfPreviousGeneration(StoredBackup backup) {
    return backups.reversed().stream()
        .filter(other -> other.startsSet() && other.time().isBefore(backup.time()))
        .filter(other -> !other.generation().isEmpty() && !backup.generation().isEmpty())
        .filter(other -> !other.generation().equals(backup.generation()))
        .findFirst();
  }

  /** Returns the name as {@code --from} takes it. */
  public String path() {
    return namespace + "/" + name;
  }
}
