package io.upm.cli.selftest;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Records the rows that were sent and those that were acknowledged. A database must have all
 * acknowledged rows, and may have the others that were sent. It does no I/O.
 */
final class RowLedger {
  private static final Pattern ROW = Pattern.compile("row-\\d{5}");
  private static final int BATCH_ROWS = 10;

  private final Set<String> sent = new TreeSet<>();
  private final Set<String> acknowledged = new TreeSet<>();

  /** Returns the rows in a client's output. */
  static Set<String> rowsIn(String output) {
    return ROW.matcher(output).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  /** Returns new rows, which count as sent. */
  List<String> nextBatch() {
    List<String> rows =
        IntStream.rangeClosed(sent.size() + 1, sent.size() + BATCH_ROWS)
            .mapToObj(number -> String.format(Locale.ROOT, "row-%05d", number))
            .toList();
    sent.addAll(rows);
    return rows;
  }

  void acknowledge(Collection<String> rows) {
    acknowledged.addAll(rows);
  }

  int acknowledgedCount() {
    return acknowledged.size();
  }

  /** Returns the current state, which later writes don't change. */
  RowLedger copy() {
    var copy = new RowLedger();
    copy.sent.addAll(sent);
    copy.acknowledge(acknowledged);
    return copy;
  }

  /**
   * Compares the rows that were read from a unit.
   *
   * @throws StepFailure if a row is missing, or was not sent
   */
  void verify(String unit, Set<String> found) {
    List<String> lost = acknowledged.stream().filter(row -> !found.contains(row)).toList();
    if (!lost.isEmpty()) {
      throw new StepFailure(
          "%s lacks %d of %d acknowledged rows, such as %s."
              .formatted(unit, lost.size(), acknowledged.size(), lost.getFirst()));
    }
    List<String> extra = found.stream().filter(row -> !sent.contains(row)).sorted().toList();
    if (!extra.isEmpty()) {
      throw new StepFailure(
          "%s has rows that were written after the restore's target, such as %s."
              .formatted(unit, extra.getFirst()));
    }
  }
}
