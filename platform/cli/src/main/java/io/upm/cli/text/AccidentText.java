package io.upm.cli.text;

import static io.upm.operations.ShellWords.quoteIfNeeded;

import io.upm.api.UnitSet;
import io.upm.cli.support.Printable;
import io.upm.cli.text.Table.Column;
import io.upm.operations.backup.AccidentGroup;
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
  public static List<String> list(UnitSet set, AccidentList list, Optional<RecoveryWindow> window) {
    List<AccidentGroup> groups = AccidentGroup.of(list.accidents());
    var table =
        new Table(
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
        .forEach(statements -> addRows(table, statements));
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
    lines.add(Printable.line(advice(set, list, groups)));
    return lines;
  }

  /** The further statements of an accident have their delay instead of a time. */
  private static void addRows(Table table, List<Accident> statements) {
    Accident first = statements.getFirst();
    for (Accident one : statements.subList(0, Math.min(statements.size(), MAX_STATEMENTS))) {
      table.row(
          one.equals(first)
              ? one.time().truncatedTo(ChronoUnit.SECONDS).toString()
              : "  + %d s".formatted(Duration.between(first.time(), one.time()).toSeconds()),
          one.kind().statement(),
          one.kind() == Kind.RESTORE_POINT ? "" : orUnknown(one.database()),
          one.kind() == Kind.DROP_DATABASE ? "" : orUnknown(one.objectName()),
          one.rows() == 0
              ? ""
              : String.format(
                  Locale.ROOT, "%s%,d", one.kind().changesRows() ? "" : "~", one.rows()),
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

  private static String advice(UnitSet set, AccidentList list, List<AccidentGroup> groups) {
    String command =
        "upm recover %s -n %s"
            .formatted(set.getMetadata().getName(), set.getMetadata().getNamespace());
    AccidentGroup newest = groups.stream().filter(one -> !one.isRoutine()).findFirst().orElse(null);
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
