package io.upm.operations.backup;

import io.upm.api.UnitSet;
import io.upm.operations.ShellWords;
import io.upm.operations.ViewException;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.Accident.Kind;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.TableName;
import io.upm.spi.config.Spelling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what a user means in a set's list of accidents. Each method throws a {@link ViewException}
 * if nothing or several things could be meant. Has no side effects.
 */
public record AccidentChooser(UnitSet set, AccidentList list) {
  private static final int MAX_NAMED = 10;

  /** Finds a transaction's first entry, or a restore point. */
  public Accident entry(String typed) {
    List<Accident> found = named(typed);
    if (found.stream().map(Accident::transaction).distinct().count() > 1) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          found.stream()
              .limit(MAX_NAMED)
              .map(one -> "\n  " + AccidentSearch.describe(one))
              .collect(
                  Collectors.joining(
                      "",
                      "Several restore points are named %s. Give the transaction of one instead:"
                          .formatted(typed),
                      "")));
    }
    return found.getFirst();
  }

  private List<Accident> named(String typed) {
    List<Accident> found = list.accidents().stream().filter(one -> one.isNamedBy(typed)).toList();
    if (found.isEmpty()) {
      throw notFound(
          "transaction or restore point " + typed,
          similarNames(
              typed,
              list.accidents().stream()
                  .filter(one -> one.kind() == Kind.RESTORE_POINT)
                  .map(Accident::detail)));
    }
    return found;
  }

  /**
   * Chooses all of the accident that a transaction belongs to, or all that has happened since a
   * restore point.
   *
   * @param database needed only if several were hit
   */
  public RecoveryChoice wholeAccident(String typed, Optional<String> database) {
    Accident entry = entry(typed);
    boolean isRestorePoint = entry.kind() == Kind.RESTORE_POINT;
    List<AccidentGroup> groups =
        isRestorePoint
            ? AccidentGroup.since(entry, list.accidents())
            : AccidentGroup.of(list.accidents()).stream()
                .filter(group -> group.statements().stream().anyMatch(one -> one.isNamedBy(typed)))
                .toList();
    AccidentGroup group = inOneDatabase(groups, database, entry);
    Accident before = isRestorePoint ? entry : group.first();
    RecoveryScope scope = group.scope();
    if (list.incomplete() && group.first().kind() != Kind.DROP_DATABASE) {
      throw refusal(
          "UPM can't tell what belongs to this accident. %s To recover the whole database, run: %s. Add --schema or --table for less."
              .formatted(
                  String.join(" ", list.notes()),
                  command(RecoveryScope.ofDatabase(scope.database()), before)));
    }
    var warnings = new ArrayList<String>();
    if (!group.hasAllNames()) {
      warnings.add(
          "The logs lack the names of some of its objects, so the whole database is recovered.");
    }
    if (!isRestorePoint && group.countTransactions() > 1) {
      warnings.add(
          "The accident has %d transactions, up to %s. The data are from before all of them, so they lack what clients wrote meanwhile."
              .formatted(
                  group.countTransactions(),
                  AccidentSearch.describe(group.statements().getLast())));
    }
    return new RecoveryChoice(
        scope,
        before,
        /* skipsMissing= */ !scope.coversDatabase()
            && (isRestorePoint || group.countTransactions() > 1),
        warnings);
  }

  private AccidentGroup inOneDatabase(
      List<AccidentGroup> groups, Optional<String> typed, Accident entry) {
    List<String> hit = groups.stream().map(group -> group.first().database()).toList();
    List<String> databases = typed.map(name -> TableName.findDatabase(name, hit)).orElse(hit);
    if (databases.isEmpty()) {
      throw new ViewException(
          ViewException.Kind.NOT_FOUND,
          "The logs show no accident%s %s %s. To recover other data as of then, run: %s"
              .formatted(
                  typed.map(" in database "::concat).orElse(""),
                  entry.kind() == Kind.RESTORE_POINT ? "since" : "with",
                  AccidentSearch.describe(entry),
                  command(
                      new RecoveryScope(typed.orElse("DATABASE"), List.of(), List.of("TABLE")),
                      entry)));
    }
    if (databases.size() > 1) {
      throw refusal(
          "Several databases were hit: %s. Recover one after the other, by adding --database."
              .formatted(String.join(", ", databases)));
    }
    if (databases.getFirst().isEmpty()) {
      throw refusal(
          "The logs lack the name of the database. Name it in this command: "
              + command(RecoveryScope.ofDatabase("DATABASE"), entry));
    }
    return groups.get(hit.indexOf(databases.getFirst()));
  }

  /**
   * Chooses objects that a user has typed.
   *
   * @param transaction or a restore point; without one, the objects' accident is meant
   */
  public RecoveryChoice objects(RecoveryScope typed, Optional<String> transaction) {
    List<String> databases = list.accidents().stream().map(Accident::database).toList();
    String database =
        exactName(typed.database(), TableName.findDatabase(typed.database(), databases))
            .orElse(typed.database());
    List<Accident> own =
        list.accidents().stream()
            .filter(one -> one.kind() == Kind.RESTORE_POINT || one.database().equals(database))
            .toList();
    var meant = new MeantAccident(AccidentGroup.of(own));
    var schemas = new ArrayList<String>();
    var tables = new ArrayList<String>();
    var found = new ArrayList<Accident>();
    List<String> knownSchemas = own.stream().map(one -> one.table().schema()).toList();
    if (!typed.schemas().isEmpty()
        && own.stream().anyMatch(one -> one.hasName() && one.kind().hitsTable())
        && knownSchemas.stream().allMatch(String::isEmpty)) {
      throw refusal(
          "Database %s has no schemas. Omit --schema to recover all of it, or name its tables with --table."
              .formatted(database));
    }
    for (String text : typed.schemas()) {
      String schema = exactName(text, TableName.findDatabase(text, knownSchemas)).orElse(text);
      schemas.add(schema);
      if (transaction.isEmpty()) {
        found.add(
            meant
                .ofSchema(schema)
                .orElseThrow(() ->
                    noAccident(
                        "schema " + text, database, similarNames(text, knownSchemas.stream()))));
      }
    }
    List<TableName> knownTables =
        own.stream().filter(one -> one.kind().hitsTable()).map(Accident::table).toList();
    for (String text : typed.tables()) {
      Optional<TableName> table = exactName(text, TableName.find(text, database, knownTables));
      tables.add(table.map(TableName::toString).orElse(text));
      if (transaction.isEmpty()) {
        found.add(
            meant
                .ofTable(table.orElse(new TableName(/* schema= */ "", text)))
                .orElseThrow(() ->
                    noAccident(
                        "table " + text,
                        database,
                        similarNames(
                            text,
                            knownTables.stream()
                                .map(one -> text.contains(".") ? one.toString() : one.name())))));
      }
    }
    var scope = new RecoveryScope(database, schemas, tables);
    Accident before =
        transaction
            .map(text -> entryOf(scope, text))
            .orElseGet(() ->
                scope.coversDatabase() ? ofDatabase(meant, database) : meant.ofSeveral(found));
    return new RecoveryChoice(
        scope,
        before,
        /* skipsMissing= */ false,
        warnings(scope, before, meant.accidents(), transaction.isPresent()));
  }

  /** A table can also be recovered as of another object's accident. */
  private Accident entryOf(RecoveryScope scope, String transaction) {
    Accident first = entry(transaction);
    return named(transaction).stream().filter(one -> hits(one, scope)).findFirst().orElse(first);
  }

  private Accident ofDatabase(MeantAccident meant, String database) {
    Optional<Accident> earliest =
        meant.accidents().stream()
            .map(AccidentGroup::first)
            .min(Comparator.comparing(Accident::time));
    if (list.incomplete() && earliest.isPresent()) {
      throw refusal(
          "UPM can't tell where the accident began. %s The earliest entry is %s. Choose a time with --until, or a transaction with --before."
              .formatted(String.join(" ", list.notes()), AccidentSearch.describe(earliest.get())));
    }
    return meant
        .ofDatabase()
        .orElseThrow(() -> notFound("accident of " + database, similarDatabases(database)));
  }

  private List<String> warnings(
      RecoveryScope scope, Accident before, List<AccidentGroup> groups, boolean isNamed) {
    List<Accident> accident =
        groups.stream()
            .map(AccidentGroup::statements)
            .filter(statements -> statements.contains(before))
            .findFirst()
            .orElse(List.of());
    long transactions = accident.stream().map(Accident::transaction).distinct().count();
    var warnings = new ArrayList<String>();
    accident.stream()
        .takeWhile(one -> !one.transaction().equals(before.transaction()))
        .filter(one -> one.kind() == Kind.DROP_DEFINITION && before.kind() != Kind.DROP_DEFINITION)
        .findFirst()
        .ifPresent(first ->
            warnings.add(
                "Indexes, constraints or views were dropped just before, as by the load of a dump, so the data may return without them. To stop before that, use: --before "
                    + first.transaction()));
    if (scope.coversDatabase()) {
      if (transactions > 1 && !isNamed) {
        warnings.add(
            "That is the first of %d transactions that follow closely, and the copy is from before all of them. To stop at a later one, add --before."
                .formatted(transactions));
      }
      return warnings;
    }
    // CASCADE and migrations reach objects that the user may not think of.
    List<String> others =
        accident.stream()
            .filter(one -> one.hasName() && one.kind() != Kind.DROP_DEFINITION && !hits(one, scope))
            .map(Accident::objectName)
            .distinct()
            .toList();
    if (!others.isEmpty()) {
      warnings.add(
          "That accident also hit %s%s. To recover all of it, run: upm recover %s -n %s --accident %s"
              .formatted(
                  String.join(", ", others.stream().limit(MAX_NAMED).toList()),
                  others.size() > MAX_NAMED
                      ? " and %d more".formatted(others.size() - MAX_NAMED)
                      : "",
                  set.getMetadata().getName(),
                  set.getMetadata().getNamespace(),
                  before.transaction()));
    }
    list.accidents().stream()
        .filter(one -> !isNamed && hits(one, scope) && !accident.contains(one))
        .findFirst()
        .ifPresent(other ->
            warnings.add(
                "The logs also have %s. To go back to that, add: --before %s"
                    .formatted(AccidentSearch.describe(other), other.transaction())));
    if (before.kind() == Kind.DROP_DATABASE) {
      warnings.add(
          "Database %s was dropped. Create it first, or recover the whole database."
              .formatted(scope.database()));
    }
    return warnings;
  }

  private static boolean hits(Accident statement, RecoveryScope scope) {
    return statement.database().equals(scope.database())
        && (scope.coversDatabase()
            || statement.kind() == Kind.DROP_DATABASE
            || scope.schemas().contains(statement.table().schema())
            || scope.tables().contains(statement.table().toString()));
  }

  private static <T> Optional<T> exactName(String typed, List<T> found) {
    if (found.size() > 1) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "The name %s is ambiguous. Use one of: %s"
              .formatted(
                  typed, found.stream().map(Object::toString).collect(Collectors.joining(", "))));
    }
    return found.stream().findFirst();
  }

  private String command(RecoveryScope scope, Accident before) {
    return "upm recover %s -n %s %s --before %s"
        .formatted(
            set.getMetadata().getName(),
            set.getMetadata().getNamespace(),
            scope.asOptions().stream()
                .map(ShellWords::quoteIfNeeded)
                .collect(Collectors.joining(" ")),
            before.transaction());
  }

  private static List<String> similarNames(String typed, Stream<String> names) {
    return Spelling.meant(
        typed, names.filter(name -> !name.isEmpty() && !name.equals(typed)).distinct().toList());
  }

  private List<String> similarDatabases(String typed) {
    return similarNames(typed, list.accidents().stream().map(Accident::database));
  }

  private ViewException noAccident(String object, String database, List<String> similar) {
    boolean isKnown = list.accidents().stream().anyMatch(one -> one.database().equals(database));
    return notFound(
        "accident of %s in database %s".formatted(object, database),
        isKnown ? similar : similarDatabases(database));
  }

  private ViewException notFound(String subject, List<String> similar) {
    return new ViewException(
        ViewException.Kind.NOT_FOUND,
        "The logs of %1$s show no %2$s. %5$s%3$sChoose a time with --until, or list the accidents with: upm recover %1$s -n %4$s"
            .formatted(
                set.getMetadata().getName(),
                subject,
                list.notes().stream().map(note -> note + " ").collect(Collectors.joining()),
                set.getMetadata().getNamespace(),
                similar.isEmpty()
                    ? ""
                    : "Did you mean %s? ".formatted(String.join(" or ", similar))));
  }

  private static ViewException refusal(String message) {
    return new ViewException(ViewException.Kind.REFUSED, message);
  }
}
