package io.upm.plugin.postgresql.wal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Finds the rows of schemas, databases or tables as they were before a transaction. Each version is
 * in the WAL since the last checkpoint, or else in the catalog's file.
 */
final class CatalogNames {
  private static final int MAX_OBJECTS = 3000;
  private static final int MAX_VERSIONS = 8;

  private final CatalogFiles files;
  private final ToIntFunction<CatalogRow> idOf;
  private final SequencedMap<Key, Versions> objects = new LinkedHashMap<>();
  private final SequencedSet<Integer> aborted = new LinkedHashSet<>();

  private record Key(int database, CatalogFiles.Kind kind, int id) {}

  private static final class Versions {
    private final SequencedMap<Integer, CatalogRow> byXmin = new LinkedHashMap<>();
    private boolean includesFile;
  }

  /**
   * @param idOf returns the number by which a row is found, such as its OID
   */
  CatalogNames(CatalogFiles files, ToIntFunction<CatalogRow> idOf) {
    this.files = files;
    this.idOf = idOf;
  }

  void add(int database, CatalogFiles.Kind kind, CatalogRow row) {
    // A transaction may replace its own version.
    add(database, kind, row, /* replaces= */ row.xmax() != row.xmin());
  }

  private void add(int database, CatalogFiles.Kind kind, CatalogRow row, boolean replaces) {
    SequencedMap<Integer, CatalogRow> versions =
        versionsOf(new Key(database, kind, idOf.applyAsInt(row))).byXmin;
    if (replaces || !versions.containsKey(row.xmin())) {
      versions.putLast(row.xmin(), row);
    }
    if (versions.size() > MAX_VERSIONS) {
      versions.pollFirstEntry();
    }
  }

  void markAborted(int xid) {
    aborted.add(xid);
    if (aborted.size() > MAX_OBJECTS) {
      aborted.removeFirst();
    }
  }

  /** Returns a version of each object that it finds. It reads the catalog's file at most once. */
  List<CatalogRow> findBefore(int xid, int database, CatalogFiles.Kind kind, Set<Integer> ids) {
    Set<Integer> unread =
        ids.stream()
            .filter(id -> !versionsOf(new Key(database, kind, id)).includesFile)
            .collect(Collectors.toSet());
    if (!unread.isEmpty()) {
      // The file may lack an update in place that the WAL has. Its last version comes first.
      files.readRows(database, kind, row -> unread.contains(idOf.applyAsInt(row))).stream()
          .sorted(Comparator.comparing(row -> row.xmax() == row.xmin()))
          .forEach(row -> add(database, kind, row, /* replaces= */ false));
    }
    var rows = new ArrayList<CatalogRow>();
    for (int id : ids) {
      Versions versions = versionsOf(new Key(database, kind, id));
      versions.includesFile = true;
      versions.byXmin.values().stream()
          .filter(row ->
              versions.byXmin.size() == 1
                  || !(aborted.contains(row.xmin()) || files.isAborted(row.xmin())))
          .min(Comparator.comparingLong(row -> distance(row.xmin(), xid)))
          .ifPresent(rows::add);
    }
    return rows;
  }

  /** Orders the earlier versions from new to old, and then the later ones. Ids wrap around. */
  private static long distance(int xmin, int xid) {
    int age = xmin >= 0 && xmin <= CatalogRow.FROZEN ? Integer.MAX_VALUE : xid - xmin;
    return age > 0 ? age : (1L << Integer.SIZE) - age;
  }

  private Versions versionsOf(Key key) {
    Versions versions = Objects.requireNonNullElseGet(objects.get(key), Versions::new);
    objects.putLast(key, versions);
    if (objects.size() > MAX_OBJECTS) {
      objects.pollFirstEntry();
    }
    return versions;
  }
}
