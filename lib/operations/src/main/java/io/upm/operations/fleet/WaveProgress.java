package io.upm.operations.fleet;

import io.upm.operations.fleet.MemberProgress.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a wave starts another set, which sets it observes, and whether it has passed. It
 * does no I/O.
 *
 * <p>The soak time begins when the last set has become ready. The wave passes once each set was
 * found stable after that time has ended.
 *
 * @param members the sets that the wave has started
 */
public record WaveProgress(List<MemberProgress> members, Limits limits) {
  /** An observation takes about twenty requests, so the sets that only wait take turns. */
  private static final int IDLE_SETS_PER_ROUND = 4;

  /**
   * The user's limits for all waves.
   *
   * @param parallel how many sets may change at a time
   * @param timeout for each phase of a set
   */
  public record Limits(int parallel, Duration soak, Duration timeout) {}

  /** The state of a wave. */
  public enum Verdict {
    RUNNING,
    PASSED,
    FAILED,

    /** A set's change is still held back after the timeout. */
    HELD
  }

  /**
   * Whether another set may start now. A skipped set leaves its place to the next one, so a wave
   * never passes without its canary.
   *
   * @param size the number of sets that the wave is to change
   * @param standbys those of the next set, which must be finished before it starts
   */
  public boolean mayStart(int size, List<FleetMember> standbys) {
    return in(Phase.FAILED).isEmpty()
        && members.stream().filter(one -> !one.phase().isSkipped()).count() < size
        && busy().count() < limits.parallel()
        && Stream.concat(busy(), in(Phase.HELD).stream())
            .noneMatch(one -> standbys.contains(one.member()));
  }

  /** Returns the sets to advance in this round. */
  public List<MemberProgress> due(Instant now) {
    Optional<Instant> end = soakEnd().filter(time -> !now.isBefore(time));
    if (end.isPresent()) {
      return in(Phase.SOAKING).stream().filter(one -> !hasSoaked(one, end.get())).toList();
    }
    return Stream.concat(
            busy(),
            Stream.concat(in(Phase.HELD).stream(), in(Phase.SOAKING).stream())
                .sorted(Comparator.comparing(MemberProgress::observedAt))
                .limit(IDLE_SETS_PER_ROUND))
        .toList();
  }

  /** Judges the wave, after all sets that {@linkplain #mayStart may start} have started. */
  public Verdict verdict(Instant now) {
    if (!in(Phase.FAILED).isEmpty()) {
      return Verdict.FAILED;
    }
    if (busy().findAny().isPresent()) {
      return Verdict.RUNNING;
    }
    List<MemberProgress> held = in(Phase.HELD);
    if (!held.isEmpty()) {
      return held.stream().anyMatch(one -> now.isBefore(one.since().plus(limits.timeout())))
          ? Verdict.RUNNING
          : Verdict.HELD;
    }
    return soakEnd()
            .map(end -> in(Phase.SOAKING).stream().allMatch(one -> hasSoaked(one, end)))
            .orElse(true)
        ? Verdict.PASSED
        : Verdict.RUNNING;
  }

  /** Returns when the soak time ends, once all sets are ready. */
  public Optional<Instant> soakEnd() {
    return busy().findAny().isPresent() || !in(Phase.HELD).isEmpty()
        ? Optional.empty()
        : in(Phase.SOAKING).stream()
            .map(one -> one.since().plus(limits.soak()))
            .max(Comparator.naturalOrder());
  }

  public List<MemberProgress> in(Phase phase) {
    return members.stream().filter(one -> one.phase() == phase).toList();
  }

  private Stream<MemberProgress> busy() {
    return members.stream().filter(one -> one.phase().isBusy());
  }

  private static boolean hasSoaked(MemberProgress member, Instant end) {
    return !member.observedAt().isBefore(end) && member.message().isEmpty();
  }
}
