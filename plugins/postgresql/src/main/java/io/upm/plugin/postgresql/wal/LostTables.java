package io.upm.plugin.postgresql.wal;

import io.upm.spi.capability.Accident;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which tables a transaction has dropped or truncated. Has no side effects.
 *
 * <p>A drop deletes the table's row in pg_class, and a truncation gives it a new file. So does a
 * move to another tablespace, and a rewrite, which takes that file from a transient table.
 *
 * @param tables the rows as they were before the transaction
 * @param unknown what it may have done to relations whose rows are unknown
 */
record LostTables(Map<CatalogRow, Accident.Kind> tables, Set<Accident.Kind> unknown) {
  /**
   * @param changes its updates and deletions in pg_class, in order
   * @param xids its id, and those of its committed subtransactions
   * @param droppedFiles the files that its commit deletes
   */
  static LostTables of(
      List<CatalogReplay.Change> changes,
      Set<Integer> xids,
      Set<Integer> droppedFiles,
      int majorVersion) {
    var originals = new HashMap<Integer, CatalogRow>();
    changes.forEach(
        change -> change.before().ifPresent(row -> originals.putIfAbsent(row.oid(), row)));
    Set<Integer> originalFiles =
        originals.values().stream().map(CatalogRow::fileNumber).collect(Collectors.toSet());
    var lost = new LostTables(new LinkedHashMap<>(), EnumSet.noneOf(Accident.Kind.class));
    for (CatalogReplay.Change change : changes) {
      boolean isDrop = change.operation() == CatalogReplay.Operation.DELETED;
      Accident.Kind kind = isDrop ? Accident.Kind.DROP_TABLE : Accident.Kind.TRUNCATE;
      CatalogRow original = change.before().map(row -> originals.get(row.oid())).orElse(null);
      if (original == null) {
        lost.unknown.add(kind);
      } else if (original.isUserTable(majorVersion)
          && !xids.contains(original.xmin())
          && (isDrop || isTruncation(change, originalFiles))) {
        // A row from the catalog's file may be outdated, but the commit confirms it.
        if (original.fileNumber() == 0 || droppedFiles.contains(original.fileNumber())) {
          lost.tables.put(original, kind);
        } else {
          lost.unknown.add(kind);
        }
      }
    }
    if (originalFiles.containsAll(droppedFiles)) {
      lost.unknown.clear();
    }
    return lost;
  }

  private static boolean isTruncation(CatalogReplay.Change update, Set<Integer> originalFiles) {
    CatalogRow before = update.before().orElseThrow();
    CatalogRow after = update.after().orElse(before);
    return after.fileNumber() != before.fileNumber()
        && after.tablespace() == before.tablespace()
        && !originalFiles.contains(after.fileNumber());
  }
}
