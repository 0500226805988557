package io.upm.operations.planner;

import io.upm.api.Backup;
import io.upm.api.BackupStore;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.backup.Retention;
import io.upm.operations.backup.SetDefinition;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.records.catalog.OmittedRows;
import io.upm.spi.action.BackupDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a restore starts from, and what is known of the set that was backed up.
 *
 * @param bucket the store whose bucket the backups were read from; empty for Backup objects
 * @param original the set of that name in the namespace, if the restore may take its spec
 * @param omittedByLogs what the original reported when it archived its newest logs
 */
public record RestoreSource(
    StoredSet set,
    RestoreChoice choice,
    Optional<BackupStore> bucket,
    Optional<UnitSet> original,
    Optional<OmittedRows> omittedByLogs) {
  private static final int DEFAULT_DAYS = 14;

  /**
   * Returns the base backup's definition with the newest policies. A restore to an earlier time
   * must not undo a longer retention or a stricter network policy.
   */
  Optional<SetDefinition> storedDefinition(NamespaceReader cluster) {
    Optional<SetDefinition> newest =
        definitionOf(cluster, policySource(cluster)).filter(SetDefinition::recordsPolicies);
    return definitionOf(cluster, choice.base())
        .map(stored -> newest.map(stored::withPoliciesOf).orElse(stored));
  }

  /** Returns what the restored set will lack. A manifest has no names, but its Backup has. */
  List<OmittedRows> omittedRows(NamespaceReader cluster) {
    StoredBackup base = choice.base();
    var byKind = new EnumMap<OmittedRows.Kind, OmittedRows>(OmittedRows.Kind.class);
    OmittedRows.allIn(base.position()).forEach(rows -> byKind.put(rows.kind(), rows));
    if (byKind.values().stream().anyMatch(rows -> rows.names().isEmpty())) {
      omittedByObject(cluster, base).forEach(rows -> byKind.replace(rows.kind(), rows));
    }
    omittedByLogs.ifPresent(rows -> byKind.put(rows.kind(), rows));
    return List.copyOf(byKind.values());
  }

  private static Stream<OmittedRows> omittedByObject(NamespaceReader cluster, StoredBackup base) {
    return NamespaceReader.ifReadable(() -> cluster.list(Backup.class, Map.of())).stream()
        .flatMap(List::stream)
        .flatMap(backup -> Stream.ofNullable(backup.getStatus()))
        .filter(status -> base.location().equals(status.location()))
        .flatMap(status -> OmittedRows.allIn(status.values()).stream());
  }

  /** Returns the backup whose policies a replacement gets. */
  StoredBackup policySource(NamespaceReader cluster) {
    return ofSameDatabase(cluster)
        .filter(backup -> backup.authenticated() || !choice.base().authenticated())
        .findFirst()
        .filter(backup ->
            definitionOf(cluster, backup).filter(SetDefinition::recordsPolicies).isPresent())
        .orElse(choice.base());
  }

  private Optional<SetDefinition> definitionOf(NamespaceReader cluster, StoredBackup backup) {
    if (bucket.isPresent()) {
      return SetDefinition.parse(backup.position().get(BackupDescriptor.DEFINITION));
    }
    return cluster
        .find(Backup.class, backup.id())
        .flatMap(one -> SetDefinition.recordedOn(one, call -> cluster.find(GrpcCall.class, call)));
  }

  /** Returns the retention that the lost set had last, if its Backup objects remain. */
  Optional<String> recordedRetention(NamespaceReader cluster) {
    Map<String, String> scheduled =
        Map.of(Names.LABEL_BACKUP_SCHEDULE, Names.backupSchedule(set.name()));
    Set<String> locations =
        ofSameDatabase(cluster).map(StoredBackup::location).collect(Collectors.toSet());
    return NamespaceReader.ifReadable(() -> cluster.list(Backup.class, scheduled))
        .map(all ->
            all.stream()
                .filter(one ->
                    one.getStatus() != null && locations.contains(one.getStatus().location()))
                .toList())
        .flatMap(Retention::lastSuccess)
        .flatMap(Retention::recordedPeriod);
  }

  /**
   * Returns the period that the backups cover, if the default retention would have kept fewer. Any
   * retention keeps one backup before its window.
   */
  Optional<String> evidentRetention() {
    List<StoredBackup> backups = (set.isFromDrill(choice.base()) ? set.drills() : set).bases();
    Instant newest = backups.isEmpty() ? choice.base().time() : backups.getLast().time();
    return backups.stream()
        .skip(1)
        .findFirst()
        .filter(second -> Duration.between(second.time(), newest).toDays() > DEFAULT_DAYS)
        .map(_ -> (Duration.between(backups.getFirst().time(), newest).toDays() + 1) + "d");
  }

  /**
   * Returns the newest backup first. Not every engine records a generation, so a set that was
   * created after the base backup counts as another database too.
   */
  private Stream<StoredBackup> ofSameDatabase(NamespaceReader cluster) {
    StoredBackup base = choice.base();
    return set.bases().reversed().stream()
        .filter(backup -> backup.generation().equals(base.generation()))
        .dropWhile(backup ->
            !backup.equals(base)
                && definitionOf(cluster, backup)
                    .filter(later -> later.wasCreatedAfter(base.time()))
                    .isPresent());
  }

  /** Returns the source that is a snapshot alone, and needs no bucket. */
  public static RestoreSource ofSnapshot(
      String namespace, String set, StoredBackup snapshot, Optional<UnitSet> live) {
    return new RestoreSource(
        new StoredSet(namespace, set, List.of(snapshot), /* logArchive= */ false),
        new RestoreChoice(snapshot, /* until= */ ""),
        /* bucket= */ Optional.empty(),
        live,
        /* omittedByLogs= */ Optional.empty());
  }
}
