package io.upm.cli.text;

import io.upm.api.CoverageStatus.LastBackup;
import io.upm.api.CoverageStatus.LastTestRestore;
import io.upm.api.CoverageStatus.Window;
import io.upm.cli.text.Table.Column;
import io.upm.operations.DurationText;
import io.upm.operations.Fields;
import io.upm.operations.coverage.Coverage;
import io.upm.operations.coverage.Coverage.Finding;
import io.upm.operations.coverage.Coverage.Reason;
import io.upm.operations.coverage.Coverage.RestoreTime;
import io.upm.operations.coverage.Coverage.State;
import io.upm.operations.coverage.SetCoverage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Renders {@code upm coverage}: the table, what is wrong with each set, and the totals.
 *
 * @param sets the worst first
 */
public record CoverageText(List<SetCoverage> sets, Style style, Instant now) {

  public String render() {
    if (sets.isEmpty()) {
      return "There are no UnitSets.\n";
    }
    var lines = new ArrayList<>(table());
    List<String> findings = findings();
    if (!findings.isEmpty()) {
      lines.add("");
      lines.addAll(findings);
    }
    lines.add("");
    lines.add(findings.isEmpty() ? style.good(totals()) : style.bad(totals()));
    if (sets.stream().anyMatch(CoverageText::lacksSchedule)) {
      lines.add(
          "To schedule backups, set spec.backup. If losing a set's data is acceptable, run: upm set NAME -n NAMESPACE --disposable");
    }
    return String.join("\n", lines) + "\n";
  }

  private List<String> table() {
    var table =
        new Table(
            Column.of("NAMESPACE"),
            Column.of("NAME"),
            Column.of("ENGINE"),
            Column.of("COVERAGE"),
            Column.of("LAST BACKUP"),
            Column.of("TEST RESTORE"),
            Column.of("WINDOW"),
            Column.of("GAPS"),
            Column.of("RESTORE TIME"));
    for (SetCoverage set : sets) {
      Coverage coverage = set.coverage();
      Optional<Window> window = Optional.ofNullable(coverage.window());
      boolean isRestorable = coverage.lastBackup() != null || window.isPresent();
      table.row(
          set.namespace(),
          set.name(),
          set.engine(),
          coverage.state() == State.EXEMPT
              ? coverage.findings().getFirst().reason().text()
              : coverage.state().text(),
          Optional.ofNullable(coverage.lastBackup())
              .map(LastBackup::time)
              .map(this::ago)
              .orElse(coverage.state() == State.UNPROTECTED ? "never" : ""),
          Optional.ofNullable(coverage.lastTestRestore())
              .map(this::describe)
              .orElse(isRestorable ? "never" : ""),
          window.map(this::describe).orElse(""),
          window.map(one -> String.valueOf(one.gapCount())).orElse(""),
          Optional.ofNullable(coverage.restoreTime())
              .filter(_ -> isRestorable)
              .map(CoverageText::describe)
              .orElse(isRestorable ? "unknown" : ""));
    }
    return table.lines(Integer.MAX_VALUE);
  }

  private String describe(LastTestRestore test) {
    return (test.passed() ? "" : "failed ") + ago(test.time());
  }

  private String describe(Window window) {
    String until = window.until();
    return "%s to %s"
        .formatted(
            ago(window.from()), until != null ? ago(until) : window.unknown() ? "unknown" : "now");
  }

  private static String describe(RestoreTime time) {
    return (time.lowerBound() ? "over " : "")
        + DurationText.format(Duration.ofSeconds(time.seconds()));
  }

  private String ago(String time) {
    Instant at = Objects.requireNonNullElse(Fields.time(time), now);
    return DurationText.format(Duration.between(at, now)) + " ago";
  }

  /** Each set has one line, so that it can be found with grep. */
  private List<String> findings() {
    return sets.stream()
        .filter(set -> set.coverage().state() != State.EXEMPT)
        .filter(set -> !set.coverage().findings().isEmpty())
        .map(set ->
            set.coverage().findings().stream()
                .map(Finding::message)
                .collect(Collectors.joining(" ", set.namespace() + "/" + set.name() + ": ", "")))
        .toList();
  }

  private String totals() {
    var counts = new TreeMap<State, Integer>();
    sets.forEach(set -> counts.merge(set.coverage().state(), 1, Integer::sum));
    return counts.entrySet().stream()
        .map(entry -> entry.getValue() + " " + words(entry.getKey()))
        .collect(
            Collectors.joining(", ", sets.size() + (sets.size() == 1 ? " set: " : " sets: "), "."));
  }

  private static String words(State state) {
    return state.name().replace('_', ' ').toLowerCase(Locale.ROOT);
  }

  private static boolean lacksSchedule(SetCoverage set) {
    return set.coverage().findings().stream()
        .anyMatch(one -> one.reason() == Reason.NO_BACKUP || one.reason() == Reason.NOT_SCHEDULED);
  }
}
