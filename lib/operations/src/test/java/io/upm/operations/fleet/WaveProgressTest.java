package io.upm.operations.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.operations.Snapshots;
import io.upm.operations.fleet.MemberObservation.Primaries;
import io.upm.operations.fleet.MemberObservation.Request;
import io.upm.operations.fleet.MemberProgress.Phase;
import io.upm.operations.fleet.WaveProgress.Verdict;
import io.upm.operations.operation.SetRollout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Times are in minutes. The soak time is 10, and the timeout 5. */
class WaveProgressTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final WaveProgress.Limits LIMITS =
      new WaveProgress.Limits(2, Duration.ofMinutes(10), TIMEOUT);
  private static final SetRollout DONE = new SetRollout(true, false, false, false, "done", 1, "2");
  private static final SetRollout ROLLING =
      new SetRollout(false, false, false, false, "slow", 1, "2");
  private static final SetRollout DEFERRED =
      new SetRollout(true, false, true, true, "Sunday", 1, "2");
  private static final SetRollout HALTED =
      new SetRollout(false, true, false, false, "exited", 1, "2");
  private static final Primaries CALM = primaries("a-0", Set.of("old"), Set.of());
  private static final Optional<Instant> READY = Optional.of(at(-60));

  @Test
  void passesOnceEachSetWasStableAfterTheSoakTimeOfTheLast() {
    MemberProgress early = observe(soaking("a", 0), seen(DONE), 11);
    MemberProgress late = observe(soaking("b", 3), seen(DONE), 13);

    assertThat(wave(early, late).verdict(at(13))).isEqualTo(Verdict.RUNNING);
    assertThat(wave(early, late).due(at(13))).containsExactly(early);
    assertThat(wave(observe(early, seen(DONE), 13), late).verdict(at(13)))
        .isEqualTo(Verdict.PASSED);
  }

  @Test
  void aRepeatedCommandCountsTheTimeForWhichASetHasBeenStable() {
    assertThat(wave(observe(begin("a", Phase.RESUMING), seen(DONE), 0)).verdict(at(0)))
        .isEqualTo(Verdict.PASSED);
    assertThat(wave(observe(begin("a", Phase.RESUMING), seen(DONE), -55)).soakEnd())
        .contains(at(-50));
    assertThat(wave(soaking("a", 0)).soakEnd()).contains(at(10));
  }

  @Test
  void whatHappenedBetweenTwoObservationsFailsTheSoak() {
    assertThat(failure(seen(DONE, READY, "1", primaries("a-0", Set.of("new"), Set.of()))))
        .contains("failover");
    assertThat(failure(seen(DONE, READY, "1", primaries("a-1", Set.of(), Set.of()))))
        .contains("primary has changed");
    assertThat(failure(seen(DONE, READY, "2", CALM))).contains("a-0 has restarted");
    assertThat(failure(seen(ROLLING, Optional.empty(), "1", CALM))).contains("not stayed ready");
    assertThat(failure(seen(DONE, Optional.of(at(1)), "1", CALM))).contains("was not ready");
    assertThat(failure(new MemberObservation(Request.ABSENT, DONE, READY, READY, Map.of(), CALM)))
        .contains("taken the change back");
  }

  @Test
  void aSwitchoverBeginsTheSoakAgain() {
    MemberObservation moved = seen(DONE, READY, "1", primaries("a-1", Set.of(), Set.of("s")));

    MemberProgress again = observe(observe(soaking("a", 0), moved, 4), moved, 5);

    assertThat(wave(again).soakEnd()).contains(at(15));
  }

  @Test
  void anUnknownStateNeitherPassesNorFailsAtOnce() {
    MemberProgress unknown = soaking("a", 0).keepWaiting("no answer", at(10), TIMEOUT);

    assertThat(wave(unknown).verdict(at(10))).isEqualTo(Verdict.RUNNING);
    assertThat(wave(observe(unknown, seen(DONE), 11)).verdict(at(11))).isEqualTo(Verdict.PASSED);
    assertThat(unknown.keepWaiting("no answer", at(16), TIMEOUT).phase()).isEqualTo(Phase.FAILED);
  }

  @Test
  void aStoppedOrSlowRolloutFailsTheWaveAndNothingElseStarts() {
    MemberProgress rolling = begin("a", Phase.ROLLING_OUT);

    assertThat(observe(rolling, seen(ROLLING), 4).phase()).isEqualTo(Phase.ROLLING_OUT);
    assertThat(observe(rolling, seen(ROLLING), 5).message()).contains("--timeout", "slow");
    WaveProgress failed = wave(observe(rolling, seen(HALTED), 1));
    assertThat(failed.verdict(at(1))).isEqualTo(Verdict.FAILED);
    assertThat(failed.mayStart(9, List.of())).isFalse();
  }

  @Test
  void aSetThatAwaitsItsWindowHasNotPassed() {
    MemberProgress held = observe(begin("a", Phase.ROLLING_OUT), seen(DEFERRED), 0);

    assertThat(wave(held).verdict(at(4))).isEqualTo(Verdict.RUNNING);
    assertThat(wave(observe(held, seen(DEFERRED), 5)).verdict(at(5))).isEqualTo(Verdict.HELD);
    assertThat(wave(held, held).mayStart(3, List.of())).isTrue();
    assertThat(observe(held, seen(ROLLING), 60).phase()).isEqualTo(Phase.ROLLING_OUT);
  }

  @Test
  void startsSetsWithinItsSizeAndLimitAndAfterTheirStandbys() {
    MemberProgress busy = begin("a", Phase.CHECKING);

    assertThat(wave(busy).mayStart(1, List.of())).isFalse();
    assertThat(wave(begin("a", Phase.NEEDS_CONSENT)).mayStart(1, List.of())).isTrue();
    assertThat(wave(busy, begin("b", Phase.STARTING)).mayStart(9, List.of())).isFalse();
    assertThat(wave(busy).mayStart(9, List.of(busy.member()))).isFalse();
    assertThat(wave(soaking("a", 0)).mayStart(9, List.of(busy.member()))).isTrue();
  }

  @Test
  void observesTheRestartsAndThePrimaryOfASnapshot() {
    MemberObservation seen =
        MemberObservation.of(Snapshots.healthy(), List.of(), new FleetRestart(Instant.EPOCH));

    assertThat(seen.request()).isEqualTo(Request.ABSENT);
    assertThat(seen.primaries().current()).containsExactly("orders-0");
    assertThat(seen.runs().get("orders-1")).contains(" 3 ");
    assertThat(seen.settledAt().orElseThrow()).isAfter(seen.readySince().orElseThrow());
  }

  private static String failure(MemberObservation seen) {
    MemberProgress next = observe(soaking("a", 0), seen, 2);
    assertThat(next.phase()).isEqualTo(Phase.FAILED);
    return next.message();
  }

  private static MemberProgress soaking(String name, int minute) {
    return observe(begin(name, Phase.ROLLING_OUT), seen(DONE), minute);
  }

  private static MemberProgress begin(String name, Phase phase) {
    return MemberProgress.begin(new FleetMember("shop", name), phase, at(0));
  }

  private static MemberProgress observe(MemberProgress set, MemberObservation seen, int minute) {
    return set.observe(seen, at(minute), TIMEOUT);
  }

  private static MemberObservation seen(SetRollout rollout) {
    return seen(rollout, READY, "1", CALM);
  }

  private static MemberObservation seen(
      SetRollout rollout, Optional<Instant> readySince, String run, Primaries primaries) {
    return new MemberObservation(
        Request.PRESENT, rollout, readySince, readySince, Map.of("a-0", run), primaries);
  }

  private static Primaries primaries(String now, Set<String> failovers, Set<String> switchovers) {
    return new Primaries(List.of(now), failovers, switchovers, /* switchingOver= */ false);
  }

  private static WaveProgress wave(MemberProgress... members) {
    return new WaveProgress(List.of(members), LIMITS);
  }

  private static Instant at(int minute) {
    return Instant.parse("2027-01-02T10:00:00Z").plus(Duration.ofMinutes(minute));
  }
}
