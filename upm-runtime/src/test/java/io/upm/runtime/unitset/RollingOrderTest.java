package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.UpdateStrategySpec;
import io.upm.api.UpdateStrategySpec.RollingUpdateSpec;
import io.upm.runtime.unitset.RollingOrder.Candidate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RollingOrderTest {
  private static final UpdateStrategySpec ROLLING = new UpdateStrategySpec(null, null, null);

  private static UpdateStrategySpec rolling(int partition, int maxUnavailable) {
    return new UpdateStrategySpec(
        UpdateStrategySpec.Type.ROLLING_UPDATE,
        new RollingUpdateSpec(partition, maxUnavailable),
        null);
  }

  /**
   * Builds units by ordinal: {@code o} is outdated and serving, {@code O} outdated and unavailable,
   * {@code n} updated and settled, {@code N} updated and not ready, {@code s} updated and stopped
   * by its spec.
   */
  private static List<Candidate> units(String states) {
    var units = new ArrayList<Candidate>();
    for (int at = 0; at < states.length(); at++) {
      char state = states.charAt(at);
      units.add(
          new Candidate(
              "db-" + at,
              at,
              state == 'o' || state == 'O',
              state == 'o' || state == 'n',
              state == 'n' || state == 's' || state == 'o',
 /* pending= */ false));
    }
    return units;
  }

  private static RollingOrder.Primary source(String name) {
    return new RollingOrder.Primary(name, "", "");
  }

  @Test
  void changesTheSourceOnlyWhenAllOthersServeAndHaveCaughtUp() {
    var behind = new RollingOrder.Primary("db-2", "the topology: db-0: it is behind", "db-0");
    assertThat(next(units("nno"), ROLLING, behind).updateNow()).isEmpty();
    assertThat(next(units("nno"), ROLLING, behind).waitingFor())
        .isEqualTo("the topology: db-0: it is behind");
    assertThat(next(units("noo"), rolling(0, 2), source("db-2")).updateNow())
        .as("alone, however many may be away")
        .containsExactly(1);
    assertThat(next(units("nOo"), rolling(0, 2), source("db-2")).updateNow()).containsExactly(1);
    assertThat(next(units("nNo"), rolling(0, 2), source("db-2")).updateNow()).isEmpty();
  }

  @Test
  void anotherTakesOverBeforeTheSourceIsChanged() {
    var source = new RollingOrder.Primary("db-2", "", "db-0");

    RollingOrder.Rollout last = next(units("nno"), ROLLING, source);
    assertThat(last.updateNow()).isEmpty();
    assertThat(last.steppingDown()).contains("db-2");
    assertThat(last.remaining()).containsExactly("db-2");
    assertThat(last.waitingFor()).isEqualTo("db-0 to take over");

    RollingOrder.Rollout earlier = next(units("noo"), ROLLING, source);
    assertThat(earlier.updateNow()).containsExactly(1);
    assertThat(earlier.steppingDown()).as("not before all others have changed").isEmpty();

    var changed = new RollingOrder.Primary("db-0", "", "db-1");
    assertThat(next(units("nno"), ROLLING, changed).updateNow()).containsExactly(2);
  }

  @Test
  void beginsWithTheHighestNumber() {
    assertThat(next(units("ooo"), ROLLING, source("")).updateNow()).containsExactly(2);
  }

  @Test
  void leavesTheOneThatTakesWritesForLast() {
    assertThat(next(units("ooo"), ROLLING, source("db-2")).updateNow()).containsExactly(1);
    assertThat(next(units("ono"), ROLLING, source("db-2")).updateNow()).containsExactly(0);
    assertThat(next(units("nno"), ROLLING, source("db-2")).updateNow()).containsExactly(2);
  }

  @Test
  void haltsAtTheFirstThatDoesNotComeBack() {
    var roll = next(units("ooN"), ROLLING, source(""));

    assertThat(roll.updateNow()).isEmpty();
    assertThat(roll.remaining()).containsExactly("db-1", "db-0");
    assertThat(roll.waitingFor()).isEqualTo("db-2");
  }

  @Test
  void haltsEvenWhenAnotherUnitIsUnavailableToo() {
    assertThat(next(units("oON"), ROLLING, source("")).updateNow()).isEmpty();
  }

  @Test
  void touchesNoServingUnitWhileAnotherIsUnavailable() {
    assertThat(next(units("oOo"), ROLLING, source("")).updateNow()).containsExactly(1);
    assertThat(next(units("onN"), ROLLING, source("")).updateNow()).isEmpty();
  }

  @Test
  void aRevertedSpecReachesTheBrokenUnitFirst() {
    // db-2 got a bad template. After the spec is reverted, it is the only outdated unit.
    assertThat(next(units("nnO"), ROLLING, source("db-0")).updateNow()).containsExactly(2);
    // The same holds when the broken unit is the primary.
    assertThat(next(units("oOo"), ROLLING, source("db-1")).updateNow()).containsExactly(1);
  }

  @Test
  void changesAllAtOnceWhenNoneServes() {
    assertThat(next(units("OOO"), ROLLING, source("")).updateNow()).containsExactly(0, 1, 2);
    assertThat(next(units("O"), ROLLING, source("")).updateNow()).containsExactly(0);
  }

  @Test
  void waitsForThoseThatWereChangedWhenNoneServes() {
    assertThat(next(units("OON"), ROLLING, source("")).updateNow()).isEmpty();
  }

  @Test
  void goesOnWhenAChangedUnitIsStoppedOnPurpose() {
    assertThat(next(units("oos"), rolling(0, 2), source("")).updateNow()).containsExactly(1);
  }

  @Test
  void keepsUnitsBelowThePartition() {
    assertThat(next(units("ooo"), rolling(2, 1), source("")).updateNow()).containsExactly(2);
    assertThat(next(units("oon"), rolling(2, 1), source("")).updateNow()).isEmpty();
    assertThat(next(units("oon"), rolling(2, 1), source("")).remaining()).isEmpty();
    assertThat(next(units("ooo"), rolling(9, 1), source("")).updateNow()).isEmpty();
  }

  @Test
  void updatesAsManyAsMayBeUnavailable() {
    assertThat(next(units("ooooo"), rolling(0, 2), source("")).updateNow()).containsExactly(3, 4);
    assertThat(next(units("oooNo"), rolling(0, 2), source("")).updateNow()).containsExactly(4);
    assertThat(next(units("oooNN"), rolling(0, 2), source("")).updateNow()).isEmpty();
    assertThat(next(units("oo"), rolling(0, 5), source("")).updateNow()).containsExactly(0, 1);
  }

  @Test
  void handsOutAllTemplatesWhenPodsChangeOnlyWhenDeleted() {
    var strategy = new UpdateStrategySpec(UpdateStrategySpec.Type.ON_DELETE, null, null);

    assertThat(next(units("ooo"), strategy, source("db-0")).updateNow()).containsExactly(0, 1, 2);
  }

  @Test
  void hasNothingToDoWhenAllAreNew() {
    var roll = next(units("nnn"), ROLLING, source("db-0"));

    assertThat(roll.updateNow()).isEmpty();
    assertThat(roll.remaining()).isEmpty();
    assertThat(roll.waitingFor()).isEmpty();
  }

  @Test
  void followedToTheEndNeverExceedsMaxUnavailable() {
    for (int maximum = 1; maximum <= 3; maximum++) {
      for (String source : List.of("", "db-0", "db-3")) {
        follow(new StringBuilder("ooooo"), rolling(0, maximum), source, maximum);
      }
    }
  }

  private static void follow(
      StringBuilder states, UpdateStrategySpec strategy, String source, int maximum) {
    for (int step = 0; step < 20; step++) {
      var roll = next(units(states.toString()), strategy, source(source));
      roll.updateNow().forEach(ordinal -> states.setCharAt(ordinal, 'N'));
      long away = states.chars().filter(state -> state == 'N' || state == 'O').count();
      assertThat(away).isLessThanOrEqualTo(maximum);
      int back = states.indexOf("N");
      if (back >= 0) {
        states.setCharAt(back, 'n');
      }
    }
    assertThat(states.toString()).isEqualTo("nnnnn");
  }

  @Test
  void aUnitThatIsNeededIsPassedOverAndNamed() {
    var needed = Map.of("db-0", "", "db-1", "", "db-2", "orders-3 has no other copy");

    assertThat(RollingOrder.nextBatch(units("ooo"), ROLLING, source(""), needed).updateNow())
        .containsExactly(1);
    var halted = RollingOrder.nextBatch(units("nno"), ROLLING, source(""), needed);
    assertThat(halted.updateNow()).isEmpty();
    assertThat(halted.waitingFor())
        .isEqualTo("a safe moment to restart: orders-3 has no other copy");
  }

  @Test
  void oneThatRecoversIsLeftAloneEvenIfNobodyServes() {
    var needed = Map.of("db-1", "it recovers");

    assertThat(RollingOrder.nextBatch(units("OOO"), ROLLING, source(""), needed).updateNow())
        .containsExactly(0, 2);
  }

  @Test
  void unitsThatCanEachBeSparedGoOneAtATime() {
    var needed = Map.of("db-0", "", "db-1", "", "db-2", "");

    assertThat(RollingOrder.nextBatch(units("ooo"), rolling(0, 2), source(""), needed).updateNow())
        .containsExactly(2);
  }

  @Test
  void brokenUnitsOfAQuorumDontWaitForEachOther() {
    var needed = Map.of("db-0", "", "db-1", "", "db-2", "", "db-3", "");

    assertThat(RollingOrder.nextBatch(units("oOON"), ROLLING, source(""), needed).updateNow())
        .containsExactly(1, 2);
  }

  private static RollingOrder.Rollout next(
      List<RollingOrder.Candidate> units,
      UpdateStrategySpec strategy,
      RollingOrder.Primary source) {
    return RollingOrder.nextBatch(units, strategy, source, Map.of());
  }
}
