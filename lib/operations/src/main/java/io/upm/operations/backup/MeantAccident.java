package io.upm.operations.backup;

import io.upm.operations.ViewException;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.Accident.Kind;
import io.upm.spi.capability.TableName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the statement before which a recovery stops if the user has named only objects. It refuses
 * with the candidates if several could be meant. Has no side effects.
 *
 * @param accidents those of one database, the newest first
 */
record MeantAccident(List<AccidentGroup> accidents) {
  private static final int MAX_LISTED = 10;

  /** Returns the first statement of the database's only accident. */
  Optional<Accident> ofDatabase() {
    return only(hitting(_ -> true));
  }

  /** Returns the first statement that has hit a schema in the accident that dropped it last. */
  Optional<Accident> ofSchema(String schema) {
    List<List<Accident>> hits =
        hitting(one -> one.kind() == Kind.DROP_DATABASE || one.table().schema().equals(schema));
    return !hits.isEmpty() && hits.getFirst().stream().anyMatch(is(Kind.DROP_SCHEMA))
        ? Optional.of(hits.getFirst().getFirst())
        : only(hits);
  }

  /**
   * Returns a table's last drop or truncation, or else its only accident. There is no answer if
   * something else has hit the table afterwards, or just before: either state may be the damaged
   * one.
   */
  Optional<Accident> ofTable(TableName table) {
    List<List<Accident>> hits =
        hitting(one ->
            one.kind() == Kind.DROP_DATABASE
                || (one.kind().hitsTable() && one.table().equals(table)));
    if (hits.isEmpty()) {
      return Optional.empty();
    }
    List<Accident> last = hits.getFirst();
    Optional<Accident> drop = last.stream().filter(AccidentGroup::emptiesTable).findFirst();
    if (drop.isEmpty()) {
      return hits.stream().flatMap(List::stream).allMatch(is(Kind.DROP_DATABASE))
          ? Optional.of(last.getFirst())
          : only(hits);
    }
    if (!drop.get().transaction().equals(last.getFirst().transaction())) {
      throw refusal(List.of(List.of(drop.get()), List.of(last.getFirst())));
    }
    return drop;
  }

  /** Returns the earliest of the statements that were found for several objects. */
  Accident ofSeveral(List<Accident> meant) {
    List<List<Accident>> hits = hitting(meant::contains, /* withRoutine= */ true);
    if (hits.size() > 1) {
      throw refusal(hits);
    }
    return meant.stream().min(Comparator.comparing(Accident::time)).orElseThrow();
  }

  /** An application's regular updates count only if nothing else has happened. */
  private List<List<Accident>> hitting(Predicate<Accident> isHit) {
    List<List<Accident>> unusual = hitting(isHit, /* withRoutine= */ false);
    return unusual.isEmpty() ? hitting(isHit, /* withRoutine= */ true) : unusual;
  }

  private List<List<Accident>> hitting(Predicate<Accident> isHit, boolean withRoutine) {
    return accidents.stream()
        .filter(group -> withRoutine || !group.isRoutine() || !isOftenIntended(group.statements()))
        .map(group -> group.statements().stream().filter(isHit).toList())
        .filter(statements -> !statements.isEmpty())
        .toList();
  }

  /** Earlier updates, deletions and changes of types don't compete with a drop. */
  private static Optional<Accident> only(List<List<Accident>> hits) {
    var candidates = new ArrayList<>(hits);
    if (!hits.isEmpty() && !isOftenIntended(hits.getFirst())) {
      candidates.removeIf(MeantAccident::isOftenIntended);
    }
    if (candidates.size() > 1) {
      throw refusal(candidates);
    }
    return candidates.stream().findFirst().map(List::getFirst);
  }

  private static boolean isOftenIntended(List<Accident> statements) {
    return statements.stream()
        .allMatch(one -> one.kind().changesRows() || one.kind() == Kind.ALTER_COLUMN);
  }

  private static Predicate<Accident> is(Kind kind) {
    return one -> one.kind() == kind;
  }

  /** Lists the candidates, each of which has its statements with the oldest first. */
  static ViewException refusal(List<List<Accident>> newestFirst) {
    Stream<String> lines =
        newestFirst.stream()
            .limit(MAX_LISTED)
            .map(one ->
                "  %s%s: --before %s"
                    .formatted(
                        AccidentSearch.describe(one.getFirst()),
                        one.size() == 1 ? "" : " and %d more".formatted(one.size() - 1),
                        one.getFirst().transaction()));
    return new ViewException(
        ViewException.Kind.REFUSED,
        lines.collect(
            Collectors.joining(
                "\n",
                "The logs have %d accidents that could be meant. The newest is first:\n"
                    .formatted(newestFirst.size()),
                "\nAdd the option of the one to undo, or a time with --until.")));
  }
}
