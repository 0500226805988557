package io.upm.runtime.admission;

import io.upm.api.Backup;
import io.upm.api.RestoreFromSpec;
import io.upm.operations.SizeText;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.DataOrigin.RestoredFrom;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.identity.Namesakes;
import io.upm.records.time.TypedTime;
import io.upm.runtime.engine.SetRef;
import io.upm.spi.Problem;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reviews a new {@code spec.restoreFrom} against the databases that have had one name. It names one
 * backup, so only its target can mean another database. Has no side effects.
 *
 * @param backups those of the set's namespace
 */
record RestoreFromReview(SetRef set, RestoredFrom from, List<Backup> backups) {
  RestoreFromReview(SetRef set, RestoreFromSpec from, List<Backup> backups) {
    this(set, RestoredFrom.of(from), backups);
  }

  /** Returns a problem if the backup is of one database, and the target time of another. */
  Optional<Problem> problem() {
    for (Backup backup : backups) {
      Optional<StoredBackup> base = CatalogCodec.fromObject(backup).filter(from::names);
      if (base.isPresent()) {
        Namesakes namesakes = withName(CatalogCodec.setOf(backup));
        return TypedTime.parse(from.until())
            .filter(time -> namesakes.hadEnded(base.get(), time))
            .map(_ ->
                new Problem(
                    "spec.restoreFrom.parameters.until",
                    from.until(),
                    "use a backup and a time of the same database, because another one had replaced that of Backup %s by then. %s"
                        .formatted(base.get().id(), describe(namesakes))));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a warning if a deleted set of this name began with the same restore, and has backups of
   * its later changes. It is no problem, because that is the way to start from a backup again.
   */
  Optional<String> warning() {
    return withName(set.name())
        .lastBackupAfter(from)
        .map(last ->
            "spec.restoreFrom repeats the restore of a deleted set %s, without its later changes: those are in Backup %s of %s (%s)"
                .formatted(
                    set.name(),
                    last.id(),
                    last.time().truncatedTo(ChronoUnit.SECONDS),
                    SizeText.format(last.bytes())));
  }

  private Namesakes withName(String name) {
    return Namesakes.of(
        CatalogCodec.fromObjects(
            set.namespace(),
            name,
            backups.stream().filter(one -> CatalogCodec.setOf(one).equals(name)).toList(),
            /* units= */ List.of()));
  }

  private static String describe(Namesakes namesakes) {
    return namesakes.describe().stream().map(String::strip).collect(Collectors.joining(" "));
  }
}
