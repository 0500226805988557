package io.upm.cli.text;

import io.upm.api.UnitSet;
import io.upm.cli.text.Table.Column;
import io.upm.operations.DurationText;
import io.upm.operations.StatusView;
import io.upm.operations.fleet.FleetMember;
import io.upm.operations.fleet.FleetPlan;
import io.upm.operations.fleet.MemberProgress;
import io.upm.operations.fleet.WaveProgress;
import io.upm.operations.fleet.WaveSizes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the plan, the progress and the status of several sets. */
public final class FleetText {
  private FleetText() {}

  /** Returns a row for each selected set. The reasons are not truncated. */
  public static List<String> plan(FleetPlan plan, WaveSizes sizes) {
    var table =
        new Table(
            Column.of("WAVE"),
            Column.of("NAMESPACE"),
            Column.of("NAME"),
            Column.of("ENGINE"),
            Column.of("VERSION"),
            Column.of("NOTE"));
    plan.requested().forEach(set -> addRow(table, "0", set, "It has the change already."));
    List<List<UnitSet>> waves = plan.waves(sizes);
    for (int index = 0; index < waves.size(); index++) {
      for (UnitSet set : waves.get(index)) {
        addRow(table, String.valueOf(index + 1), set, /* note= */ "");
      }
    }
    for (UnitSet set : plan.selection().sets()) {
      Optional.ofNullable(plan.skipped().get(FleetMember.of(set)))
          .ifPresent(reason -> addRow(table, "skip", set, reason));
    }
    return table.lines(Integer.MAX_VALUE);
  }

  private static void addRow(Table table, String wave, UnitSet set, String note) {
    table.row(
        wave,
        set.getMetadata().getNamespace(),
        set.getMetadata().getName(),
        set.getSpec().type(),
        set.effectiveSpec().version(),
        note);
  }

  public static String summary(FleetPlan plan, WaveSizes sizes, WaveProgress.Limits limits) {
    String counts =
        "Plan: %d to change, %d changed already, %d skipped."
            .formatted(plan.pending().size(), plan.requested().size(), plan.skipped().size());
    return plan.pending().isEmpty()
        ? counts
        : "%s Waves of %s, at most %s at a time, with a soak time of %s."
            .formatted(
                counts,
                sizes.of(plan.pending().size()).stream()
                    .map(String::valueOf)
                    .collect(Collectors.joining(" + ")),
                sets(limits.parallel()),
                DurationText.format(limits.soak()));
  }

  /** Returns the row for a set that has entered its phase, if that is worth one. */
  public static Optional<String> row(MemberProgress progress) {
    String state =
        switch (progress.phase()) {
          case STARTING, RESUMING -> "";
          case CHECKING -> "checking";
          case ROLLING_OUT -> "rolling out";
          case HELD -> "held back";
          case SOAKING -> "ready";
          case SKIPPED, NEEDS_CONSENT -> "skipped";
          case FAILED -> "failed";
        };
    return Optional.of(row(progress.member(), state, progress.message()))
        .filter(_ -> !state.isEmpty());
  }

  public static String row(FleetMember member, String state, String message) {
    return "  %-11s  %s  %s".formatted(state, member, message).stripTrailing();
  }

  public static String sets(int count) {
    return count + (count == 1 ? " set" : " sets");
  }

  /** Returns a row for each set, with its first problem or warning. */
  public static List<String> status(List<StatusView> views, int width) {
    var table =
        new Table(
            Column.of("NAMESPACE"),
            Column.of("NAME"),
            Column.of("ENGINE"),
            Column.of("VERSION"),
            Column.of("READY"),
            Column.of("STATE"),
            Column.flexible("MESSAGE"));
    for (StatusView view : views) {
      StatusView.Subject set = view.subject();
      table.row(
          set.namespace(),
          set.name(),
          set.engine(),
          set.runningVersion().isEmpty() ? set.version() : set.runningVersion(),
          set.readyUnits() + "/" + set.wantedUnits(),
          state(view),
          Stream.concat(
                  Stream.concat(Stream.of(view), Stream.ofNullable(view.proxy()))
                      .flatMap(one -> one.concerns().stream())
                      .map(StatusView.Concern::message),
                  view.warnings().stream())
              .findFirst()
              .orElse(""));
    }
    return table.lines(width);
  }

  public static String statusSummary(List<StatusView> views) {
    List<FleetMember> troubled =
        views.stream()
            .filter(view -> !view.healthy())
            .map(view -> new FleetMember(view.subject().namespace(), view.subject().name()))
            .toList();
    return troubled.isEmpty()
        ? "%s, none with a problem.".formatted(sets(views.size()))
        : "%s, %d with a problem. To see the first, run: %s"
            .formatted(sets(views.size()), troubled.size(), troubled.getFirst().command("status"));
  }

  private static String state(StatusView view) {
    if (view.subject().wasStopped()) {
      return view.subject().stopped();
    }
    if (!view.healthy()) {
      return "Problem";
    }
    return view.warnings().isEmpty() ? "OK" : "Warning";
  }
}
