package io.upm.cli.text;

import io.upm.cli.support.Printable;
import io.upm.cli.text.SelfTestReport.EngineResult;
import io.upm.cli.text.SelfTestReport.Outcome;
import io.upm.cli.text.SelfTestReport.StepResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Renders the result of {@code upm selftest}: a table, and the reason for each step that didn't
 * pass.
 */
public final class SelfTestText {
  private static final int WIDTH = 100;

  private SelfTestText() {}

  public static List<String> lines(SelfTestReport report, Style style) {
    var lines = new ArrayList<>(table(report.engines()).lines(Integer.MAX_VALUE));
    lines.set(0, style.bold(lines.getFirst()));
    lines.add("");
    report.engines().forEach(engine -> lines.addAll(reasons(engine)));
    StepResult cleanup = report.cleanup();
    lines.add((cleanup.failed() ? "The cleanup failed: " : "") + Printable.line(cleanup.message()));
    lines.add(
        "%s Steps: %d passed, %d failed, %d skipped."
            .formatted(
                report.passed()
                    ? style.good("The self-test passed.")
                    : style.bad("The self-test failed."),
                report.count(Outcome.PASSED),
                report.count(Outcome.FAILED),
                report.count(Outcome.SKIPPED)));
    return lines;
  }

  private static Table table(List<EngineResult> engines) {
    var headings = new ArrayList<>(List.of("ENGINE"));
    engines.getFirst().steps().forEach(step -> headings.add(step.step().toUpperCase(Locale.ROOT)));
    headings.add("TIME");
    var table = new Table(headings.stream().map(Table.Column::of).toArray(Table.Column[]::new));
    for (EngineResult engine : engines) {
      var cells = new ArrayList<>(List.of(engine.engine()));
      engine.steps().forEach(step -> cells.add(step.failed() ? "FAILED" : step.result().text()));
      cells.add(engine.steps().stream().mapToLong(StepResult::seconds).sum() + " s");
      table.row(cells.toArray(String[]::new));
    }
    return table;
  }

  /** Steps with the same reason share one paragraph. */
  private static List<String> reasons(EngineResult engine) {
    var byMessage = new LinkedHashMap<String, List<StepResult>>();
    engine.steps().stream()
        .filter(step -> step.result() != Outcome.PASSED)
        .forEach(
            step -> byMessage.computeIfAbsent(step.message(), _ -> new ArrayList<>()).add(step));
    var lines = new ArrayList<String>();
    byMessage.forEach((message, steps) -> {
      String names = steps.stream().map(StepResult::step).collect(Collectors.joining(", "));
      lines.add("%s: %s %s".formatted(engine.engine(), names, steps.getFirst().result().text()));
      Printable.lines(message).forEach(line -> lines.addAll(StatusText.wrap("  ", line, WIDTH)));
      lines.add("");
    });
    return lines;
  }
}
