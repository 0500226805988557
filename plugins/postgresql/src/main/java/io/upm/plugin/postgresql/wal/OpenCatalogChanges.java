package io.upm.plugin.postgresql.wal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The catalog changes and exclusive locks of the transactions that have not ended, in bounded
 * memory.
 */
final class OpenCatalogChanges {
  private static final int MAX_ENTRIES = 20_000;

  private final Map<Integer, Work> byXid = new HashMap<>();
  private int entries;

  /** What a transaction has done. */
  static final class Work {
    /** Its updates and deletions. Of those in pg_attribute, it has drops and changes of types. */
    private final List<CatalogReplay.Change> changes = new ArrayList<>();

    final Set<Integer> locked = new HashSet<>();
    boolean hasChangedCatalog;
    boolean isIncomplete;
    boolean hasDroppedDefinition;
    boolean hasCreatedRelation;

    List<CatalogReplay.Change> changesOf(CatalogFiles.Kind catalog) {
      return changes.stream().filter(change -> change.catalog() == catalog).toList();
    }

    List<CatalogReplay.Change> deletions(CatalogFiles.Kind catalog) {
      return changesOf(catalog).stream()
          .filter(change -> change.operation() == CatalogReplay.Operation.DELETED)
          .toList();
    }

    private int entries() {
      return 1 + changes.size() + locked.size();
    }
  }

  void add(int xid, CatalogReplay.Change change) {
    workOf(xid)
        .ifPresent(work -> {
          work.hasChangedCatalog = true;
          if (change.operation() != CatalogReplay.Operation.INSERTED) {
            work.changes.add(change);
            entries++;
          } else if (change.catalog() == CatalogFiles.Kind.CLASS) {
            work.hasCreatedRelation = true;
          }
          // Only the locks of unchanged relations matter.
          change
              .before()
              .or(change::after)
              .filter(_ -> change.catalog() != CatalogFiles.Kind.ATTRIBUTE)
              .ifPresent(row -> entries -= work.locked.remove(row.oid()) ? 1 : 0);
        });
  }

  /** REINDEX of a mapped catalog replaces a file without a change in pg_class. */
  void addMapChange(int xid) {
    workOf(xid).ifPresent(work -> work.hasChangedCatalog = true);
  }

  /** Follows the drop of a constraint, a default, a trigger or a policy. */
  void addDefinitionDrop(int xid) {
    workOf(xid).ifPresent(work -> work.hasDroppedDefinition = true);
  }

  void addLock(int xid, int relation) {
    workOf(xid).ifPresent(work -> entries += work.locked.add(relation) ? 1 : 0);
  }

  private Optional<Work> workOf(int xid) {
    if (entries >= MAX_ENTRIES) {
      Optional.ofNullable(byXid.get(xid)).ifPresent(work -> work.isIncomplete = true);
      return Optional.empty();
    }
    entries += byXid.containsKey(xid) ? 0 : 1;
    return Optional.of(byXid.computeIfAbsent(xid, _ -> new Work()));
  }

  /** Removes a transaction with its subtransactions, and returns their work in order. */
  Work remove(Collection<Integer> xids) {
    var all = new Work();
    all.isIncomplete = entries >= MAX_ENTRIES;
    for (int xid : xids) {
      if (byXid.remove(xid) instanceof Work work) {
        entries -= work.entries();
        all.changes.addAll(work.changes);
        all.locked.addAll(work.locked);
        all.hasChangedCatalog |= work.hasChangedCatalog;
        all.isIncomplete |= work.isIncomplete;
        all.hasDroppedDefinition |= work.hasDroppedDefinition;
        all.hasCreatedRelation |= work.hasCreatedRelation;
      }
    }
    all.changes.sort(Comparator.comparingLong(CatalogReplay.Change::position));
    return all;
  }

  void removeBefore(int oldestRunning) {
    remove(byXid.keySet().stream().filter(xid -> xid - oldestRunning < 0).toList());
  }
}
