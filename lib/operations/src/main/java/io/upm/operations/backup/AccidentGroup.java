package io.upm.operations.backup;

import io.upm.spi.capability.Accident;
import io.upm.spi.capability.Accident.Kind;
import io.upm.spi.capability.TableName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The statements in one database that belong together: a whole accident. Has no side effects.
 *
 * <p>A dump or a migration changes one table after the other, and the state between those is
 * damaged. So transactions that follow closely are one accident. It ends at a restore point, and at
 * the longest pause before a table is dropped or truncated again. A dropped database is an accident
 * of its own. So is each run of a routine job, which would otherwise link all that happens while it
 * runs.
 *
 * @param statements with the oldest first
 * @param isRoutine whether it is one run of a job that changes the same tables again and again
 */
public record AccidentGroup(List<Accident> statements, boolean isRoutine) {
  static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private static final int MIN_ROUTINE_RUNS = 10;
  private static final Duration MIN_ROUTINE_TIME = Duration.ofMinutes(5);

  /** Groups a list's entries, apart from its restore points. The newest group is first. */
  public static List<AccidentGroup> of(List<Accident> entries) {
    List<Accident> oldestFirst = oldestFirst(entries);
    Set<List<Object>> routine = findRoutine(oldestFirst);
    var groups = new ArrayList<AccidentGroup>();
    var openByDatabase = new HashMap<String, AccidentGroup>();
    for (List<Accident> transaction : transactions(oldestFirst)) {
      Accident first = transaction.getFirst();
      if (first.kind() == Kind.RESTORE_POINT) {
        openByDatabase.clear();
      } else if (transaction.stream().map(Accident::statementKey).allMatch(routine::contains)) {
        groups.add(new AccidentGroup(transaction, /* isRoutine= */ true));
      } else if (openByDatabase.get(first.database()) instanceof AccidentGroup open
          && open.isFollowedCloselyBy(first)) {
        int repeated = open.lastIndexThatEmpties(transaction);
        open.statements.addAll(transaction);
        if (repeated >= 0) {
          groups.add(open.splitAtLongestPause(repeated, transaction.size()));
          openByDatabase.put(first.database(), groups.getLast());
        }
      } else {
        groups.add(new AccidentGroup(transaction, /* isRoutine= */ false));
        openByDatabase.put(first.database(), groups.getLast());
      }
    }
    return groups.reversed().stream()
        .sorted(Comparator.comparing((AccidentGroup group) -> group.first().time()).reversed())
        .map(group -> new AccidentGroup(List.copyOf(group.statements), group.isRoutine))
        .toList();
  }

  /**
   * Returns all that has happened since a restore point, apart from routine jobs, with one group
   * for each database.
   */
  public static List<AccidentGroup> since(Accident restorePoint, List<Accident> entries) {
    return of(entries).reversed().stream()
        .filter(group -> !group.isRoutine && !group.first().time().isBefore(restorePoint.time()))
        .flatMap(group -> group.statements.stream())
        .collect(Collectors.groupingBy(Accident::database, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(statements -> new AccidentGroup(statements, /* isRoutine= */ false))
        .toList();
  }

  private static List<Accident> oldestFirst(List<Accident> entries) {
    return entries.stream().sorted(Comparator.comparing(Accident::time)).toList();
  }

  private static Collection<List<Accident>> transactions(List<Accident> oldestFirst) {
    return oldestFirst.stream()
        .collect(
            Collectors.groupingBy(
                one -> List.of(one.transaction(), one.database()),
                LinkedHashMap::new,
                Collectors.<Accident, List<Accident>>toCollection(ArrayList::new)))
        .values();
  }

  private static Set<List<Object>> findRoutine(List<Accident> oldestFirst) {
    return oldestFirst.stream()
        .filter(one -> one.kind().changesRows() || one.kind() == Kind.TRUNCATE)
        .collect(Collectors.groupingBy(Accident::statementKey))
        .values()
        .stream()
        .filter(runs ->
            runs.size() >= MIN_ROUTINE_RUNS
                && runs.getFirst().time().plus(MIN_ROUTINE_TIME).isBefore(runs.getLast().time()))
        .map(runs -> runs.getFirst().statementKey())
        .collect(Collectors.toSet());
  }

  private boolean isFollowedCloselyBy(Accident next) {
    return !next.time().isAfter(statements.getLast().time().plus(MAX_PAUSE))
        && first().kind() != Kind.DROP_DATABASE
        && next.kind() != Kind.DROP_DATABASE;
  }

  /** Returns -1 unless a transaction drops or truncates one of its tables again. */
  private int lastIndexThatEmpties(List<Accident> transaction) {
    Set<TableName> emptied =
        transaction.stream()
            .filter(AccidentGroup::emptiesTable)
            .map(Accident::table)
            .collect(Collectors.toSet());
    return IntStream.range(0, statements.size())
        .filter(
            at -> emptiesTable(statements.get(at)) && emptied.contains(statements.get(at).table()))
        .max()
        .orElse(-1);
  }

  /** Removes and returns its end, which starts after an index and has its last transaction. */
  private AccidentGroup splitAtLongestPause(int after, int lastStatements) {
    int start = statements.size() - lastStatements;
    for (int at = start - 1; at > after; at--) {
      start = pauseBefore(at).compareTo(pauseBefore(start)) > 0 ? at : start;
    }
    List<Accident> end = statements.subList(start, statements.size());
    var later = new AccidentGroup(new ArrayList<>(end), /* isRoutine= */ false);
    end.clear();
    return later;
  }

  private Duration pauseBefore(int index) {
    return Duration.between(statements.get(index - 1).time(), statements.get(index).time());
  }

  /** Whether a statement drops or truncates a whole table. */
  static boolean emptiesTable(Accident statement) {
    return statement.kind() == Kind.DROP_TABLE || statement.kind() == Kind.TRUNCATE;
  }

  /** Returns the statement before which its recovery stops. */
  public Accident first() {
    return statements.getFirst();
  }

  public long countTransactions() {
    return statements.stream().map(Accident::transaction).distinct().count();
  }

  /** Whether the logs have the names of all its objects. */
  public boolean hasAllNames() {
    return statements.stream().allMatch(Accident::hasName);
  }

  /**
   * Returns what it has hit. That is the whole database if it was dropped, or a name is unknown.
   */
  public RecoveryScope scope() {
    if (!hasAllNames() || statements.stream().anyMatch(one -> one.kind() == Kind.DROP_DATABASE)) {
      return RecoveryScope.ofDatabase(first().database());
    }
    List<String> schemas =
        statements.stream()
            .filter(one -> one.kind() == Kind.DROP_SCHEMA)
            .map(one -> one.table().schema())
            .toList();
    return new RecoveryScope(
        first().database(),
        schemas,
        statements.stream()
            .filter(one -> one.kind().hitsTable() && !schemas.contains(one.table().schema()))
            .map(one -> one.table().toString())
            .toList());
  }
}
