package io.upm.plugin.kit.recovery;

import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.TableName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the most useful of any number of accidents in bounded memory. The last accident of each
 * object comes before any earlier one, and a transaction with many objects gets only a share of
 * each rank. So neither a frequent job nor a large schema hides another table. Applications change
 * most rows of a small table all the time, so it keeps only the first and the last of those
 * changes, and doesn't count that as a cut. Not thread-safe.
 */
public final class AccidentBuffer {
  private static final int CAPACITY = 4000;
  private static final int TRANSACTION_SHARE = 20;
  private static final int FIRST_ROW_CHANGES = 5;
  private static final int MAX_ROW_CHANGES = 20;

  /** Recoveries, imports, upgrades and loads of dumps drop objects with these names. */
  private static final Pattern STAGING =
      Pattern.compile(
          "("
              + RecoveryEngine.STAGING_PREFIX
              + "|upm_import_|upm_load_|upm_upgrade_).*|upm_restore_in_progress");

  /** The keys have no counts. */
  private final Map<Accident, Accident> accidents = new LinkedHashMap<>();

  private final Map<List<?>, List<Accident>> rowChanges = new HashMap<>();
  private boolean isCut;

  /** Adds an accident, unless its object is one of UPM's own. */
  public void add(Accident accident) {
    if (Stream.of(accident.database(), accident.table().schema(), accident.table().name())
        .noneMatch(STAGING.asMatchPredicate())) {
      Accident key = accident.withoutRows();
      if (accidents.putIfAbsent(key, accident) == null && key.kind().changesRows()) {
        thinOut(key);
      }
    }
    if (accidents.size() > CAPACITY) {
      cutTo(CAPACITY / 2);
    }
  }

  private void thinOut(Accident added) {
    List<Accident> same = rowChanges.computeIfAbsent(added.statementKey(), _ -> new ArrayList<>());
    same.add(added);
    if (same.size() > MAX_ROW_CHANGES) {
      same.sort(Comparator.comparing(Accident::time));
      accidents.remove(same.remove(FIRST_ROW_CHANGES));
    }
  }

  /** Returns the tables of whose updates or deletions it may have left some out. */
  List<TableName> oftenChanged() {
    return rowChanges.values().stream()
        .filter(same -> same.size() == MAX_ROW_CHANGES)
        .map(same -> same.getFirst().table())
        .distinct()
        .toList();
  }

  void cutTo(int size) {
    isCut |=
        accidents
            .keySet()
            .retainAll(
                ranked().stream()
                    .limit(size)
                    .map(Accident::withoutRows)
                    .collect(Collectors.toSet()));
    rowChanges.values().forEach(same -> same.retainAll(accidents.keySet()));
    rowChanges.values().removeIf(List::isEmpty);
  }

  boolean isCut() {
    return isCut;
  }

  int size() {
    return accidents.size();
  }

  long countObjects() {
    return accidents.keySet().stream().map(Accident::statementKey).distinct().count();
  }

  /** Returns the accidents with the most useful first. */
  List<Accident> ranked() {
    var ofObject = new HashMap<List<?>, Integer>();
    var ofTransaction = new HashMap<String, Integer>();
    var byRank = new TreeMap<Integer, List<Accident>>();
    for (Accident one : new AccidentList(List.copyOf(accidents.values()), List.of()).accidents()) {
      int rank =
          Math.max(
              ofObject.merge(one.statementKey(), 1, Integer::sum),
              Math.ceilDiv(ofTransaction.merge(one.target(), 1, Integer::sum), TRANSACTION_SHARE));
      byRank.computeIfAbsent(rank, _ -> new ArrayList<>()).add(one);
    }
    return byRank.values().stream().flatMap(List::stream).toList();
  }
}
