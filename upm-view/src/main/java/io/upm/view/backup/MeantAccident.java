package io.upm.view.backup;

import io.upm.records.recovery.Accident;
import io.upm.view.ViewException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds the transaction before which a recovery stops if the user has named none. Has no side
 * effects.
 *
 * <p>A dump or a migration drops one table after the other, and the state between those is damaged.
 * So transactions that follow closely are one accident, unless they hit an object again, as a
 * routine job does.
 */
final class MeantAccident {
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
  private static final int MAX_LISTED = 10;

  private MeantAccident() {}

  /**
   * Returns the first statement of a database's only accident.
   *
   * @param matches its drops and truncations, the newest first
   * @throws ViewException if it had several accidents
   */
  static Accident ofDatabase(List<Accident> matches) {
    List<List<Accident>> accidents = group(matches);
    if (accidents.size() > 1) {
      throw refusal(accidents);
    }
    return accidents.getFirst().getFirst();
  }

  /**
   * Returns a table's last drop or truncation, or else the last drop of its database.
   *
   * @param matches those of the table and then those of the database, each with the newest first
   * @throws ViewException if the database was dropped later, because the table may have had new
   *     rows
   */
  static Accident ofTable(List<Accident> matches) {
    Accident last = matches.getFirst();
    List<List<Accident>> accidents = group(matches);
    if (accidents.getLast().contains(last)) {
      return last;
    }
    throw refusal(accidents);
  }

  /** Returns the accidents and their statements, both with the oldest first. */
  private static List<List<Accident>> group(List<Accident> statements) {
    var accidents = new ArrayList<List<Accident>>();
    for (Accident statement :
        statements.reversed().stream().sorted(Comparator.comparing(Accident::time)).toList()) {
      if (accidents.isEmpty() || !continues(accidents.getLast(), statement)) {
        accidents.add(new ArrayList<>());
      }
      accidents.getLast().add(statement);
    }
    return accidents;
  }

  private static boolean continues(List<Accident> accident, Accident next) {
    Accident last = accident.getLast();
    return last.transaction().equals(next.transaction())
        || (!next.time().isAfter(last.time().plus(MAX_PAUSE))
            && last.kind() != Accident.Kind.DROP_DATABASE
            && next.kind() != Accident.Kind.DROP_DATABASE
            && accident.stream().noneMatch(one -> one.table().equals(next.table())));
  }

  private static ViewException refusal(List<List<Accident>> accidents) {
    return new ViewException(
        ViewException.Kind.REFUSED,
        accidents.reversed().stream()
            .limit(MAX_LISTED)
            .map(one ->
                "  %s%s: --before %s"
                    .formatted(
                        AccidentSearch.describe(one.getFirst()),
                        one.size() == 1 ? "" : " and %d more".formatted(one.size() - 1),
                        one.getFirst().transaction()))
            .collect(
                Collectors.joining(
                    "\n",
                    "The logs have %d accidents that could be meant. The newest is first:\n"
                        .formatted(accidents.size()),
                    "\nAdd the option of the one to undo, or a time with --until.")));
  }
}
