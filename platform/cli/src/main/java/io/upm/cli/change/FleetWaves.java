package io.upm.cli.change;

import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.FleetOutput;
import io.upm.cli.support.Printable;
import io.upm.cli.support.SetSelector;
import io.upm.cli.text.FleetText;
import io.upm.operations.DurationText;
import io.upm.operations.fleet.FleetMember;
import io.upm.operations.fleet.FleetPlan;
import io.upm.operations.fleet.MemberProgress;
import io.upm.operations.fleet.MemberProgress.Phase;
import io.upm.operations.fleet.WaveProgress;
import io.upm.operations.fleet.WaveProgress.Verdict;
import io.upm.operations.fleet.WaveSizes;
import io.upm.operations.operation.GrowingPause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Gatherers;

/**
 * Runs the waves of a plan, and prints a row whenever a set enters another phase. Each round starts
 * the sets that {@link WaveProgress} admits, and takes one step with those that are due.
 */
final class FleetWaves {
  /** How often a set's wait is reported at most. */
  private static final Duration NOTE_INTERVAL = Duration.ofSeconds(30);

  private final FleetPlan plan;
  private final FleetSteps steps;
  private final WaveProgress.Limits limits;
  private final FleetOutput output;
  private final Map<FleetMember, UnitSet> listed = new HashMap<>();
  private final Deque<UnitSet> queue;
  private final Map<FleetMember, MemberProgress> wave = new LinkedHashMap<>();
  private final Map<FleetMember, MemberProgress> lastPrinted = new HashMap<>();
  private final List<FleetMember> passed = new ArrayList<>();

  /** The sets that were skipped when their turn came. */
  private final List<MemberProgress> skipped = new ArrayList<>();

  FleetWaves(FleetPlan plan, FleetSteps steps, WaveProgress.Limits limits, FleetOutput output) {
    this.plan = plan;
    this.steps = steps;
    this.limits = limits;
    this.output = output;
    this.queue = new ArrayDeque<>(plan.pending());
    plan.selection().sets().forEach(set -> listed.put(FleetMember.of(set), set));
  }

  /**
   * Returns the exit code.
   *
   * @throws CliException if a wave doesn't pass
   */
  int run(WaveSizes sizes) throws InterruptedException {
    if (!plan.requested().isEmpty()) {
      output.print(
          "Wave 0: %s with the change already".formatted(FleetText.sets(plan.requested().size())));
      for (UnitSet set : plan.requested()) {
        FleetMember member = FleetMember.of(set);
        wave.put(member, MemberProgress.begin(member, Phase.RESUMING, Instant.now()));
      }
      runWave(/* number= */ 0, /* size= */ 0);
    }
    List<Integer> waves = sizes.of(plan.pending().size());
    for (int number = 1; number <= waves.size() && !queue.isEmpty(); number++) {
      if (number > 1) {
        requireNoRelapse(number);
      }
      int size = Math.min(waves.get(number - 1), queue.size());
      output.print("Wave %d of %d: %s".formatted(number, waves.size(), FleetText.sets(size)));
      runWave(number, size);
    }
    skipped.forEach(one -> output.note("Skipped %s: %s".formatted(one.member(), one.message())));
    output.print(
        "Done: %d passed, %d skipped."
            .formatted(passed.size(), plan.skipped().size() + skipped.size()));
    if (skipped.stream().anyMatch(one -> one.phase() == Phase.NEEDS_CONSENT)) {
      return ExitCodes.NEEDS_CONSENT;
    }
    return passed.isEmpty() ? ExitCodes.FAILURE : ExitCodes.OK;
  }

  private void runWave(int number, int size) throws InterruptedException {
    var pause = new GrowingPause();
    Optional<Instant> announced = Optional.empty();
    Verdict verdict;
    while (true) {
      advanceDueSets();
      startSets(size);
      Instant now = Instant.now();
      verdict = progress().verdict(now);
      if (verdict != Verdict.RUNNING) {
        break;
      }
      Optional<Instant> end = progress().soakEnd().filter(now::isBefore);
      if (end.isPresent() && !end.equals(announced)) {
        announced = end;
        // Rounded up, so that the first message has the time that the user has chosen.
        Duration left = Duration.between(now, end.get()).plusSeconds(1);
        output.print("  soaking for " + DurationText.format(left));
      }
      pause.await();
    }
    if (verdict != Verdict.PASSED) {
      throw halt(number, progress().in(verdict == Verdict.FAILED ? Phase.FAILED : Phase.HELD));
    }
    List<MemberProgress> stable = progress().in(Phase.SOAKING);
    stable.forEach(one -> passed.add(one.member()));
    if (!stable.isEmpty()) {
      output.print("Wave %d has passed.".formatted(number));
    }
    wave.clear();
  }

  private void startSets(int size) {
    while (!queue.isEmpty() && progress().mayStart(size, plan.standbysOf(queue.getFirst()))) {
      UnitSet set = queue.removeFirst();
      Instant now = Instant.now();
      MemberProgress start = MemberProgress.begin(FleetMember.of(set), Phase.STARTING, now);
      update(
          plan.outdatedStandby(
                  set, steps.change(), skipped.stream().map(MemberProgress::member).toList())
              .map(reason -> start.enter(Phase.SKIPPED, reason, now))
              .orElse(start));
    }
  }

  private void advanceDueSets() {
    Instant now = Instant.now();
    progress().due(now).stream()
        .gather(
            Gatherers.mapConcurrent(
                SetSelector.PARALLEL_READS,
                one -> steps.advance(listed(one.member()), one, now, limits.timeout())))
        .forEachOrdered(this::update);
  }

  private void update(MemberProgress next) {
    MemberProgress previous = wave.put(next.member(), next);
    MemberProgress printed = lastPrinted.get(next.member());
    if (next.phase().isSkipped()) {
      skipped.add(next);
    }
    if (previous == null || previous.phase() != next.phase()) {
      // Hundreds of sets may be up to date, and need no row each.
      boolean wasDone =
          previous != null && previous.phase() == Phase.RESUMING && next.phase() == Phase.SOAKING;
      FleetText.row(next).filter(_ -> !wasDone).ifPresent(output::print);
      lastPrinted.put(next.member(), next);
    } else if (printed != null
        && !next.message().isEmpty()
        && !next.message().equals(printed.message())
        && next.observedAt().isAfter(printed.observedAt().plus(NOTE_INTERVAL))) {
      output.note("waiting: %s: %s".formatted(next.member(), next.message()));
      lastPrinted.put(next.member(), next);
    }
  }

  /** A set may break after its soak time, while a later wave runs. */
  private void requireNoRelapse(int number) {
    List<MemberProgress> relapsed =
        passed.stream()
            .gather(Gatherers.mapConcurrent(SetSelector.PARALLEL_READS, this::relapse))
            .flatMap(Optional::stream)
            .toList();
    if (!relapsed.isEmpty()) {
      relapsed.forEach(this::update);
      relapsed.forEach(one -> passed.remove(one.member()));
      throw halt(number, relapsed);
    }
  }

  private Optional<MemberProgress> relapse(FleetMember member) {
    Instant now = Instant.now();
    return steps
        .relapse(listed(member))
        .map(reason ->
            MemberProgress.begin(member, Phase.SOAKING, now)
                .enter(Phase.FAILED, "It had passed an earlier wave. " + reason, now));
  }

  private CliException halt(int number, List<MemberProgress> causes) {
    MemberProgress first = causes.getFirst();
    boolean failed = first.phase() == Phase.FAILED;
    if (failed) {
      for (MemberProgress cause : causes) {
        steps
            .advice(listed(cause.member()))
            .forEach(line -> output.print(cause.member() + ": " + line));
      }
    }
    for (MemberProgress one : progress().in(Phase.ROLLING_OUT)) {
      output.print(one.member() + ": Its rollout has begun, and continues.");
    }
    output.print(
        "Halted: %d passed, %d failed, %d changed but not passed, %d not started, %d skipped."
            .formatted(
                passed.size(),
                count(Phase.FAILED),
                count(Phase.ROLLING_OUT) + count(Phase.HELD) + count(Phase.SOAKING),
                queue.size() + count(Phase.STARTING) + count(Phase.CHECKING),
                plan.skipped().size() + skipped.size()));
    output.print(steps.change().describeResumption());
    return new CliException(
        ExitCodes.FAILURE,
        Printable.line(
            "halted in wave %d, because %s %s. %s"
                .formatted(
                    number,
                    first.member(),
                    failed ? "has failed" : "holds the change back",
                    first.message())));
  }

  private int count(Phase phase) {
    return progress().in(phase).size();
  }

  private WaveProgress progress() {
    return new WaveProgress(List.copyOf(wave.values()), limits);
  }

  private UnitSet listed(FleetMember member) {
    return Objects.requireNonNull(listed.get(member));
  }
}
