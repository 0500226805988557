package io.upm.operations.catalog;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.standby.SetHistory;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The backups of one UnitSet in a bucket.
 *
 * @param backups oldest first
 * @param logArchive whether there is an archive of logs that the agents wrote continuously
 * @param archive what is known about the logs, beyond the log backups
 * @param skipped the manifests that can't be used
 * @param history present if other sets' backups and logs are included, a drill's are left over, or
 *     another set has fenced it
 */
public record StoredSet(
    String namespace,
    String name,
    List<StoredBackup> backups,
    boolean logArchive,
    @JsonIgnore Optional<ArchiveReport> archive,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Skipped> skipped,
    @JsonIgnore Optional<SetHistory> history) {
  /** A folder whose manifest can't be used, and a message that says why. */
  public record Skipped(String id, String location, String message) {}

  public StoredSet(String namespace, String name, List<StoredBackup> backups, boolean logArchive) {
    this(namespace, name, backups, logArchive, Optional.empty(), List.of());
  }

  public StoredSet(
      String namespace,
      String name,
      List<StoredBackup> backups,
      boolean logArchive,
      Optional<ArchiveReport> archive,
      List<Skipped> skipped) {
    this(namespace, name, backups, logArchive, archive, skipped, /* history= */ Optional.empty());
  }

  public StoredSet {
    backups =
        backups.stream()
            .sorted(Comparator.comparing(StoredBackup::time).thenComparing(StoredBackup::id))
            .toList();
  }

  /** Returns the backups that a new set can start from, oldest first, without a drill's. */
  public List<StoredBackup> bases() {
    return backups.stream().filter(one -> one.startsSet() && !isFromDrill(one)).toList();
  }

  /** Whether the set took a backup while it was detached, and has been attached since. */
  public boolean isFromDrill(StoredBackup backup) {
    return history.filter(one -> one.isFromDrill(backup.folder(), backup.time())).isPresent();
  }

  /** Returns what ended drills have left, as a set of its own. */
  public StoredSet drills() {
    return new StoredSet(
        namespace, name, backups.stream().filter(this::isFromDrill).toList(), logArchive);
  }

  /** Returns a copy for a set that is known to archive continuously. */
  public StoredSet withLogArchive() {
    return new StoredSet(
        namespace, name, backups, /* logArchive= */ true, archive, skipped, history);
  }

  /** Returns what a flush of the logs will provide. It doesn't fix a reported failure. */
  public StoredSet assumingLogsUntilNow() {
    var flushed = archive.or(() -> Optional.of(ArchiveReport.of(ArchiveReport.State.CURRENT)));
    return new StoredSet(
        namespace, name, backups, /* logArchive= */ true, flushed, skipped, history);
  }

  @JsonProperty
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @Nullable RecoveryWindow recoveryWindow() {
    return RecoveryWindow.of(this).orElse(null);
  }

  /** Returns the time up to which log backups reach, if there are any. */
  public Optional<Instant> logsUntil() {
    return backups.reversed().stream()
        .filter(backup -> backup.content() == StoredBackup.Content.LOGS && !isFromDrill(backup))
        .map(StoredBackup::time)
        .findFirst();
  }

  /**
   * Returns where the log backups after a backup end, if a recreated set has replaced its database.
   * That set's logs follow a gap, during which it was created.
   */
  public Optional<Instant> logsUntilRecreation(StoredBackup base) {
    List<Instant> creations =
        bases().stream()
            .filter(later -> later.folder().equals(base.folder()))
            .flatMap(later -> CatalogCodec.originOf(later).setCreated().stream())
            .filter(base.time()::isBefore)
            .toList();
    return CatalogCodec.recordedGaps(this).stream()
        .filter(gap -> creations.stream().anyMatch(gap::covers))
        .map(ArchiveReport.Gap::from)
        .min(Comparator.naturalOrder());
  }

  /** Returns the name as {@code --from} takes it. */
  public String path() {
    return namespace + "/" + name;
  }

  /** Returns this set's folder if a backup is in another one. */
  public Optional<String> folderIfInherited(StoredBackup backup) {
    return history.map(SetHistory::set).filter(own -> !own.equals(backup.folder()));
  }

  /** Whether a backup isn't on a branch that a forced promotion had left behind by a time. */
  public boolean leadsTo(Instant target, StoredBackup backup) {
    return history.map(one -> one.leadsTo(target, backup.folder(), backup.time())).orElse(true);
  }

  /** Returns the time of the oldest backup, if the primary reports that another set took it. */
  public Optional<Instant> inheritedSince() {
    return archive
        .map(ArchiveReport::start)
        .filter(ArchiveReport.Start::isInherited)
        .flatMap(ArchiveReport.Start::time);
  }

  /** Returns a note that names the other folders that a restore reads. */
  public Optional<String> switchoverNote() {
    return history
        .filter(SetHistory::crossesFolders)
        .map(one -> one.folders().stream().filter(folder -> !folder.equals(one.set())).toList())
        .map(others ->
            "%s: its history includes the backups and logs in %s from when the primary was there."
                .formatted(path(), String.join(" and ", others)));
  }

  /** Returns a note if a forced promotion has ended the history. */
  public Optional<String> fencedWarning() {
    return history
        .flatMap(SetHistory::fencedBy)
        .map(other ->
            "%s: %s was promoted by force, and a restore doesn't apply its logs. To get its changes, restore that set."
                .formatted(path(), other.replaceAll("\\p{Cntrl}", "")));
  }
}
