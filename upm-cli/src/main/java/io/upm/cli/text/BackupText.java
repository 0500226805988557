package io.upm.cli.text;

import io.upm.cli.text.Table.Column;
import io.upm.view.SizeText;
import io.upm.view.backup.Namesakes;
import io.upm.view.catalog.RecoveryWindow;
import io.upm.view.catalog.StoredBackup;
import io.upm.view.catalog.StoredSet;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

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
      lines.add(
          set.path()
              + ": "
              + RecoveryWindow.of(set)
                  .map(window -> "it has logs for point-in-time recovery. " + window.describe())
                  .orElse("no logs are archived, so only these backups can be restored."));
      lines.addAll(Namesakes.of(set).describe());
      set.switchoverNote().ifPresent(lines::add);
      set.fencedWarning().ifPresent(lines::add);
    }
    return lines;
  }
}
