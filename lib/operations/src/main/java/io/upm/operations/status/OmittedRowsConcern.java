package io.upm.operations.status;

import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.UnitSet;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusRemedy;
import io.upm.operations.StatusRemedy.Page;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.advice.ProblemFinder.Subject;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredBackup;
import io.upm.records.catalog.OmittedRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The problem of a set whose newest backup lacks data, such as the rows of non-durable tables.
 * Backups go on, because they protect everything else, so it stays until the user accepts the loss.
 */
final class OmittedRowsConcern {
  private OmittedRowsConcern() {}

  static Optional<Concern> of(Snapshot snapshot) {
    return snapshot.related().backups().stream()
        .flatMap(backup -> CatalogCodec.fromObject(backup).stream())
        .filter(StoredBackup::startsSet)
        .max(Comparator.comparing(StoredBackup::time))
        .flatMap(newest -> snapshot.set().flatMap(set -> of(set, newest)));
  }

  private static Optional<Concern> of(UnitSet set, StoredBackup newest) {
    var kinds =
        new ArrayList<>(
            OmittedRows.parseKinds(
                set.getMetadata().getAnnotations().getOrDefault(Names.ANNOTATION_OMIT, "")));
    Optional<OmittedRows> omitted =
        OmittedRows.allIn(newest.position()).stream()
            .filter(rows -> !kinds.contains(rows.kind().word()))
            .findFirst();
    if (omitted.isEmpty()) {
      return Optional.empty();
    }
    OmittedRows rows = omitted.get();
    kinds.add(rows.kind().word());
    return Optional.of(
        new Concern(
                Subject.of(set).displayName(),
                /* condition= */ "",
                Reasons.NOT_CHOSEN,
                "A restore of the newest backup, %s, would lack %s."
                    .formatted(newest.id(), rows.describe()),
                /* since= */ null,
                /* deadline= */ null,
                ("To keep them, %s and take a new backup. To accept that copies and"
                        + " moves lack them, run: kubectl annotate --overwrite unitset %s -n %s %s=%s")
                    .formatted(
                        rows.kind().remedy(),
                        set.getMetadata().getName(),
                        set.getMetadata().getNamespace(),
                        Names.ANNOTATION_OMIT,
                        String.join(",", kinds)))
            .withRemedies(List.of(StatusRemedy.open(Page.BACKUPS))));
  }
}
