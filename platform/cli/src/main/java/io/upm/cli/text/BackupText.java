package io.upm.cli.text;

import io.upm.api.Backup;
import io.upm.cli.text.Table.Column;
import io.upm.operations.SizeText;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.identity.Namesakes;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Formats the backups in a bucket. */
public final class BackupText {
  private BackupText() {}

  /** Returns a table of the backups, and then a line for each set about what can be restored. */
  public static List<String> lines(List<StoredSet> sets) {
    var table =
        new Table(
            Column.of("SET"),
            Column.of("BACKUP"),
            Column.of("ENGINE"),
            Column.of("CONTENT"),
            Column.of("TIME"),
            Column.of("STORED"));
    for (StoredSet set : sets) {
      set.backups().stream()
          .filter(backup -> backup.content() != StoredBackup.Content.LOGS)
          .forEach(backup ->
              table.row(
                  set.path(),
                  backup.id(),
                  backup.type() + " " + backup.version(),
                  backup.content().name().toLowerCase(Locale.ROOT),
                  backup.time().truncatedTo(ChronoUnit.SECONDS).toString(),
                  SizeText.format(backup.storedBytes())));
    }
    var lines = new ArrayList<>(table.lines(Integer.MAX_VALUE));
    lines.add("");
    for (StoredSet set : sets) {
      List<String> namesakes = Namesakes.of(set).describeWithWindows();
      Optional<RecoveryWindow> window = RecoveryWindow.of(set);
      if (window.isEmpty()) {
        lines.add(set.path() + ": no logs are archived, so only these backups can be restored.");
      } else if (namesakes.isEmpty()) {
        lines.add(
            set.path() + ": it has logs for point-in-time recovery. " + window.get().describe());
      }
      lines.addAll(namesakes);
      set.switchoverNote().ifPresent(lines::add);
      set.fencedWarning().ifPresent(lines::add);
    }
    return lines;
  }

  /** Returns a table of the snapshots that can be restored, or nothing without any. */
  public static List<String> snapshots(List<Backup> backups) {
    var table =
        new Table(Column.of("SET"), Column.of("SNAPSHOT"), Column.of("ENGINE"), Column.of("TIME"));
    backups.forEach(backup ->
        CatalogCodec.fromObject(backup)
            .ifPresent(one ->
                table.row(
                    backup.getMetadata().getNamespace() + "/" + CatalogCodec.setOf(backup),
                    one.id(),
                    one.type() + " " + one.version(),
                    one.time().truncatedTo(ChronoUnit.SECONDS).toString())));
    List<String> lines = table.lines(Integer.MAX_VALUE);
    return lines.size() > 1 ? lines : List.of();
  }
}
