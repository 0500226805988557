package io.upm.cli.text;

import static io.upm.view.ShellWords.quoteIfNeeded;

import io.upm.api.Recovery;
import io.upm.api.RecoveryStatus;
import io.upm.api.UnitSet;
import io.upm.cli.support.Printable;
import io.upm.cli.text.Table.Column;
import io.upm.records.recovery.Accident;
import io.upm.records.recovery.AccidentList;
import io.upm.view.catalog.RecoveryWindow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats accidents and recoveries. Database users choose the names, so each is made printable. */
public final class RecoveryText {
  private static final int LISTED_RECOVERIES = 5;
  private static final Duration START_DELAY = Duration.ofSeconds(10);
  private static final String NOT_STARTED =
      "The runtime has not begun. If you installed the CRD for Recoveries after its start, restart it.";

  private RecoveryText() {}

  /** Returns a table of the accidents, what it may lack, and the command for the newest one. */
  public static List<String> accidents(
      UnitSet set, AccidentList list, Optional<RecoveryWindow> window) {
    var table =
        new Table(
            Column.of("TIME"),
            Column.of("STATEMENT"),
            Column.of("DATABASE"),
            Column.of("TABLE"),
            Column.of("TRANSACTION"));
    for (Accident one : list.accidents()) {
      table.row(
          one.time().truncatedTo(ChronoUnit.SECONDS).toString(),
          one.kind().statement(),
          orUnknown(one.database()),
          one.kind() == Accident.Kind.DROP_DATABASE ? "" : orUnknown(one.table().toString()),
          Printable.line(one.transaction()));
    }
    var lines =
        new ArrayList<>(
            list.accidents().isEmpty()
                ? List.of(
                    "No drop or truncation was found in the logs of %s."
                        .formatted(set.getMetadata().getName()))
                : table.lines(Integer.MAX_VALUE));
    lines.add("");
    window.map(RecoveryWindow::describe).ifPresent(lines::add);
    list.notes().stream().map(Printable::line).forEach(lines::add);
    lines.add(Printable.line(advice(set, list)));
    return lines;
  }

  private static String orUnknown(String name) {
    return name.isEmpty() ? "(unknown)" : Printable.line(name);
  }

  private static String advice(UnitSet set, AccidentList list) {
    String command =
        "upm recover %s -n %s --database "
            .formatted(set.getMetadata().getName(), set.getMetadata().getNamespace());
    if (list.accidents().isEmpty()) {
      return "To recover a table as of a time, run: %sDATABASE --table TABLE --until TIME"
          .formatted(command);
    }
    Accident newest = list.accidents().getFirst();
    boolean isTable = newest.kind() != Accident.Kind.DROP_DATABASE;
    return "To recover the newest, run: "
        + command
        + (newest.database().isEmpty() ? "DATABASE" : quoteIfNeeded(newest.database()))
        + (isTable
            ? " --table " + (newest.hasName() ? quoteIfNeeded(newest.table().toString()) : "TABLE")
            : "")
        + (newest.hasName() ? "" : " --before " + quoteIfNeeded(newest.transaction()));
  }

  /** Returns the state of the newest Recoveries, for a user whose terminal was closed. */
  public static List<String> recoveries(List<Recovery> newestFirst) {
    var lines = new ArrayList<String>();
    for (Recovery one : newestFirst.stream().limit(LISTED_RECOVERIES).toList()) {
      lines.add("");
      lines.add(
          Printable.line(
              "Recovery %s, started at %s for %s:"
                  .formatted(
                      one.getMetadata().getName(),
                      one.getMetadata().getCreationTimestamp(),
                      one.getSpec().subject())));
      (one.getStatus() == null ? List.of(NOT_STARTED) : summary(one.getStatus()))
          .forEach(line -> lines.add("  " + line));
    }
    return lines;
  }

  /** Returns the current step. It is empty while the runtime may still be about to begin. */
  public static String progress(Recovery recovery, Instant now) {
    if (recovery.getStatus() != null) {
      return Printable.line(recovery.getStatus().message());
    }
    return Instant.parse(recovery.getMetadata().getCreationTimestamp())
            .plus(START_DELAY)
            .isAfter(now)
        ? ""
        : NOT_STARTED;
  }

  /** Returns the outcome, with the row count of each table of a database. */
  public static List<String> result(RecoveryStatus status) {
    var lines = new ArrayList<String>();
    RecoveryStatus.RecoveredStatus recovered = status.recovered();
    if (recovered != null && recovered.tableCount() > 1) {
      var table = new Table(Column.of("TABLE"), Column.of("ROWS"));
      recovered
          .tables()
          .forEach(one -> table.row(Printable.line(one.name()), Long.toString(one.rows())));
      lines.addAll(table.lines(Integer.MAX_VALUE));
      lines.add("");
    }
    lines.addAll(summary(status));
    return lines;
  }

  private static List<String> summary(RecoveryStatus status) {
    return Stream.concat(
            Stream.of(status.message()),
            Stream.ofNullable(status.recovered())
                .flatMap(one -> one.notes().stream())
                .map("Note: "::concat))
        .map(Printable::line)
        .toList();
  }
}
