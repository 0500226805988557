package io.upm.cli.text;

import io.upm.api.Recovery;
import io.upm.api.RecoveryStatus;
import io.upm.cli.support.Printable;
import io.upm.cli.text.Table.Column;
import io.upm.operations.backup.RecoveryStyle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Formats recoveries. Database users choose the names, so each is made printable. */
public final class RecoveryText {
  private static final int LISTED_RECOVERIES = 5;
  private static final Duration START_DELAY = Duration.ofSeconds(10);
  private static final String NOT_STARTED =
      "The runtime has not begun. If you installed the CRD for Recoveries after its start, restart it.";

  private RecoveryText() {}

  /** Returns the state of the newest Recoveries, for a user whose terminal was closed. */
  public static List<String> recoveries(List<Recovery> newestFirst, RecoveryStyle style) {
    var lines = new ArrayList<String>();
    for (Recovery one : newestFirst.stream().limit(LISTED_RECOVERIES).toList()) {
      lines.add("");
      lines.add(
          Printable.line(
              "Recovery %s, started at %s for %s:"
                  .formatted(
                      one.getMetadata().getName(),
                      one.getMetadata().getCreationTimestamp(),
                      one.getSpec().subject(style.databaseTerm()))));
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
