package io.upm.plugin.kit.recovery;

import io.upm.records.recovery.Accident;
import io.upm.records.recovery.AccidentList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the most useful of any number of accidents in bounded memory. The last accident of each
 * object comes before any earlier one, and a transaction with many objects gets only a share of
 * each rank. So neither a frequent job nor a large schema hides another table. Not thread-safe.
 */
public final class AccidentBuffer {
  private static final int CAPACITY = 4000;
  private static final int TRANSACTION_SHARE = 20;

  /** Recoveries, imports and loads of dumps drop objects with these names. */
  private static final Pattern STAGING =
      Pattern.compile(
          "("
              + RecoveryEngine.STAGING_PREFIX
              + "|upm_import_|upm_load_).*|upm_restore_in_progress");

  private final Set<Accident> accidents = new LinkedHashSet<>();
  private boolean isCut;

  /** Adds an accident, unless its object is one of UPM's own. */
  public void add(Accident accident) {
    if (Stream.of(accident.database(), accident.table().schema(), accident.table().name())
        .noneMatch(STAGING.asMatchPredicate())) {
      accidents.add(accident);
    }
    if (accidents.size() > CAPACITY) {
      cutTo(CAPACITY / 2);
    }
  }

  void cutTo(int size) {
    isCut |= accidents.retainAll(ranked().stream().limit(size).collect(Collectors.toSet()));
  }

  boolean isCut() {
    return isCut;
  }

  int size() {
    return accidents.size();
  }

  long countObjects() {
    return accidents.stream().map(AccidentBuffer::objectOf).distinct().count();
  }

  /** Returns the accidents with the most useful first. */
  List<Accident> ranked() {
    var ofObject = new HashMap<List<?>, Integer>();
    var ofTransaction = new HashMap<String, Integer>();
    var byRank = new TreeMap<Integer, List<Accident>>();
    for (Accident one : new AccidentList(List.copyOf(accidents), List.of()).accidents()) {
      int rank =
          Math.max(
              ofObject.merge(objectOf(one), 1, Integer::sum),
              Math.ceilDiv(ofTransaction.merge(one.target(), 1, Integer::sum), TRANSACTION_SHARE));
      byRank.computeIfAbsent(rank, _ -> new ArrayList<>()).add(one);
    }
    return byRank.values().stream().flatMap(List::stream).toList();
  }

  private static List<?> objectOf(Accident accident) {
    return List.of(accident.kind(), accident.database(), accident.table(), accident.detail());
  }
}
