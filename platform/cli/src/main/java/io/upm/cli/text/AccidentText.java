package io.upm.cli.text;

import static io.upm.operations.ShellWords.quoteIfNeeded;

import io.upm.api.UnitSet;
import io.upm.cli.support.Printable;
import io.upm.cli.text.Table.Column;
import io.upm.operations.backup.AccidentGroup;
import io.upm.operations.backup.RecoveryStyle;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.Accident.Kind;
import io.upm.spi.capability.AccidentList;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats the list of accidents. Database users choose the names, so each is made printable. */
public final class AccidentText {
  private static final int MAX_STATEMENTS = 25;

  private AccidentText() {}

  /** Returns a table of the accidents, what it may lack, and the command for the newest one. */
  public static List<String> list(
      UnitSet set, AccidentList list, Optional<RecoveryWindow> window, RecoveryStyle style) {
    List<AccidentGroup> groups = AccidentGroup.of(list.accidents());
    var table =
        style.isDirect()
            ? new Table(
                Column.of("TIME"),
                Column.of("STATEMENT"),
                Column.of("NAME"),
                Column.of("RECORDS"),
                Column.of("ID"))
            : new Table(
                Column.of("TIME"),
                Column.of("STATEMENT"),
                Column.of("DATABASE"),
                Column.of("OBJECT"),
                Column.of("ROWS"),
                Column.of("TRANSACTION"));
    Stream.concat(
            groups.stream().map(AccidentGroup::statements),
            list.accidents().stream().filter(one -> one.kind() == Kind.RESTORE_POINT).map(List::of))
        .sorted(Comparator.comparing((List<Accident> one) -> one.getFirst().time()).reversed())
        .forEach(statements -> {
          if (style.isDirect()) {
            statements.forEach(one -> addWhole(table, one));
          } else {
            addRows(table, statements);
          }
        });
    var lines =
        new ArrayList<>(
            list.accidents().isEmpty()
                ? List.of(
                    "No accident was found in the logs of %s."
                        .formatted(set.getMetadata().getName()))
                : table.lines(Integer.MAX_VALUE));
    lines.add("");
    window.map(RecoveryWindow::describe).ifPresent(lines::add);
    list.notes().stream().map(Printable::line).forEach(lines::add);
    lines.add(Printable.line(advice(set, list, groups, style)));
    return lines;
  }

  private static void addWhole(Table table, Accident one) {
    table.row(
        one.time().truncatedTo(ChronoUnit.SECONDS).toString(),
        one.statement(),
        Printable.line(one.objectName()),
        rowsOf(one),
        Printable.line(one.transaction()));
  }

  private static String rowsOf(Accident one) {
    return one.rows() == 0
        ? ""
        : String.format(Locale.ROOT, "%s%,d", one.kind().changesRows() ? "" : "~", one.rows());
  }

  /** The further statements of an accident have their delay instead of a time. */
  private static void addRows(Table table, List<Accident> statements) {
    Accident first = statements.getFirst();
    for (Accident one : statements.subList(0, Math.min(statements.size(), MAX_STATEMENTS))) {
      table.row(
          one.equals(first)
              ? one.time().truncatedTo(ChronoUnit.SECONDS).toString()
              : "  + %d s".formatted(Duration.between(first.time(), one.time()).toSeconds()),
          one.statement(),
          one.kind() == Kind.RESTORE_POINT ? "" : orUnknown(one.database()),
          one.kind() == Kind.DROP_DATABASE ? "" : orUnknown(one.objectName()),
          rowsOf(one),
          Printable.line(one.transaction()));
    }
    if (statements.size() > MAX_STATEMENTS) {
      table.row(
          "  + %d more".formatted(statements.size() - MAX_STATEMENTS),
          "",
          "",
          "(see -o json)",
          "",
          "");
    }
  }

  private static String orUnknown(String name) {
    return name.isEmpty() ? "(unknown)" : Printable.line(name);
  }

  private static String advice(
      UnitSet set, AccidentList list, List<AccidentGroup> groups, RecoveryStyle style) {
    String command =
        "upm recover %s -n %s"
            .formatted(set.getMetadata().getName(), set.getMetadata().getNamespace());
    AccidentGroup newest = groups.stream().filter(one -> !one.isRoutine()).findFirst().orElse(null);
    if (style.isDirect()) {
      return newest == null
          ? "To recover a %s as of a time, run: %s %s NAME --until TIME"
              .formatted(style.databaseTerm(), command, style.option())
          : "To recover the newest, run: %s %s %s --before %s"
              .formatted(
                  command,
                  style.option(),
                  quoteIfNeeded(newest.first().database()),
                  quoteIfNeeded(newest.first().transaction()));
    }
    if (newest == null) {
      return "To recover a table as of a time, run: %s --database DATABASE --table TABLE --until TIME"
          .formatted(command);
    }
    String transaction = quoteIfNeeded(newest.first().transaction());
    if (newest.hasAllNames() && !list.incomplete()) {
      return "To recover all of the newest accident, run: %s --accident %s"
          .formatted(command, transaction);
    }
    Accident first = newest.first();
    return "To recover from the newest accident, run: %s --database %s%s --before %s"
        .formatted(
            command,
            first.database().isEmpty() ? "DATABASE" : quoteIfNeeded(first.database()),
            first.kind().hitsTable()
                ? " --table "
                    + (first.hasName() ? quoteIfNeeded(first.table().toString()) : "TABLE")
                : "",
            transaction);
  }
}
