package io.upm.acceptance.node.support;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Formats the results of all rounds so far as Markdown. */
public final class FaultFigures {
  private static final int LONGEST = 300;

  private final List<FaultOutcome> outcomes = new ArrayList<>();
  private final List<Broken> broken = new ArrayList<>();

  /** A round that ended with an exception instead of an outcome. */
  private record Broken(StagedFault fault, int round, String why) {}

  void add(FaultOutcome outcome) {
    outcomes.add(outcome);
  }

  void add(StagedFault fault, int round, Throwable failure) {
    broken.add(new Broken(fault, round, firstLine(String.valueOf(failure))));
  }

  /** Returns a summary row for each fault, the list of failures, and a row for each round. */
  String markdown() {
    var text = new StringBuilder();
    text.append("| fault | rounds | no writes for: median | p95 | most | rows lost");
    text.append(" | two writers | failed | medians of the phases |\n");
    text.append("| --- | --- | --- | --- | --- | --- | --- | --- | --- |\n");
    for (StagedFault fault : StagedFault.values()) {
      if (rounds(fault) > 0) {
        text.append(line(fault));
      }
    }
    text.append("\n## Failed rounds\n\n");
    for (Broken round : broken) {
      text.append("* %s, round %d: %s%n".formatted(round.fault(), round.round(), round.why()));
    }
    for (FaultOutcome round : outcomes) {
      for (String complaint : round.complaints()) {
        text.append(
            "* %s, round %d: %s%n".formatted(round.fault(), round.round(), firstLine(complaint)));
      }
    }
    text.append("\n## All rounds\n\n| fault | round | no writes for | phases | |\n");
    text.append("| --- | --- | --- | --- | --- |\n");
    outcomes.forEach(round -> text.append(line(round)));
    return text.toString();
  }

  private long rounds(StagedFault fault) {
    return of(fault).size() + broken.stream().filter(round -> round.fault() == fault).count();
  }

  private List<FaultOutcome> of(StagedFault fault) {
    return outcomes.stream().filter(outcome -> outcome.fault() == fault).toList();
  }

  private String line(StagedFault fault) {
    List<FaultOutcome> all = of(fault);
    List<Long> gaps = all.stream().map(FaultOutcome::gap).map(Duration::toMillis).toList();
    long failed =
        rounds(fault) - all.stream().filter(round -> round.complaints().isEmpty()).count();
    return "| %s | %d | %s | %s | %s | %d | %d | %d | %s |%n"
        .formatted(
            fault,
            rounds(fault),
            seconds(gaps, 0.5),
            seconds(gaps, 0.95),
            seconds(gaps, 1),
            all.stream().mapToInt(FaultOutcome::lost).sum(),
            all.stream().mapToInt(FaultOutcome::contradictions).sum(),
            failed,
            phases(all));
  }

  private static String phases(List<FaultOutcome> all) {
    var names = new LinkedHashSet<String>();
    all.forEach(round -> names.addAll(round.phases().keySet()));
    return names.stream()
        .map(name ->
            name
                + " "
                + seconds(
                    all.stream()
                        .map(round -> round.phases().get(name))
                        .filter(Objects::nonNull)
                        .toList(),
                    0.5))
        .collect(Collectors.joining(", "));
  }

  private static String line(FaultOutcome round) {
    return "| %s | %d | %s | %s | %s |%n"
        .formatted(
            round.fault(),
            round.round(),
            seconds(List.of(round.gap().toMillis()), 1),
            phases(List.of(round)),
            String.join("; ", round.remarks()));
  }

  /** Returns the nearest-rank percentile in seconds. A share of 0.5 gives the median. */
  public static String seconds(List<Long> millis, double share) {
    if (millis.isEmpty()) {
      return "";
    }
    int rank = (int) Math.ceil(millis.size() * share);
    return "%.2f s".formatted(millis.stream().sorted().toList().get(rank - 1) / 1000.0);
  }

  private static String firstLine(String text) {
    String line = text.lines().findFirst().orElse("");
    return line.length() > LONGEST ? line.substring(0, LONGEST) + "…" : line;
  }
}
