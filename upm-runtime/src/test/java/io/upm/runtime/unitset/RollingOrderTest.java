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
   * Units by ordinal: {@code o} outdated and serving, {@code O} outdated and away, {@code n} new
   * and settled, {@code N} new and not ready, {@code s} new, stopped because its spec says so.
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
              state == 'n' || state == 's' || state == 'o'));
    }
    return units;
  }

  private static RollingOrder.Source source(String name) {
    return new RollingOrder.Source(name, "", "");
  }

  @Test
  void changesTheSourceOnlyWhenAllOthersServeAndHaveCaughtUp() {
    var behind = new RollingOrder.Source("db-2", "the topology: db-0: it is behind", "db-0");
    assertThat(next(units("nno"), ROLLING, behind).now()).isEmpty();
    assertThat(next(units("nno"), ROLLING, behind).waitingFor())
        .isEqualTo("the topology: db-0: it is behind");
    assertThat(next(units("noo"), rolling(0, 2), source("db-2")).now())
        .as("alone, however many may be away")
        .containsExactly(1);
    assertThat(next(units("nOo"), rolling(0, 2), source("db-2")).now()).containsExactly(1);
    assertThat(next(units("nNo"), rolling(0, 2), source("db-2")).now()).isEmpty();
  }

  @Test
  void anotherTakesOverBeforeTheSourceIsChanged() {
    var source = new RollingOrder.Source("db-2", "", "db-0");

    RollingOrder.Roll last = next(units("nno"), ROLLING, source);
    assertThat(last.now()).isEmpty();
    assertThat(last.handingOver()).contains("db-2");
    assertThat(last.left()).containsExactly("db-2");
    assertThat(last.waitingFor()).isEqualTo("db-0 to take over");

    RollingOrder.Roll earlier = next(units("noo"), ROLLING, source);
    assertThat(earlier.now()).containsExactly(1);
    assertThat(earlier.handingOver()).as("not before all others have changed").isEmpty();

    var changed = new RollingOrder.Source("db-0", "", "db-1");
    assertThat(next(units("nno"), ROLLING, changed).now()).containsExactly(2);
  }

  @Test
  void beginsWithTheHighestNumber() {
    assertThat(next(units("ooo"), ROLLING, source("")).now()).containsExactly(2);
  }

  @Test
  void leavesTheOneThatTakesWritesForLast() {
    assertThat(next(units("ooo"), ROLLING, source("db-2")).now()).containsExactly(1);
    assertThat(next(units("ono"), ROLLING, source("db-2")).now()).containsExactly(0);
    assertThat(next(units("nno"), ROLLING, source("db-2")).now()).containsExactly(2);
  }

  @Test
  void haltsAtTheFirstThatDoesNotComeBack() {
    var roll = next(units("ooN"), ROLLING, source(""));

    assertThat(roll.now()).isEmpty();
    assertThat(roll.left()).containsExactly("db-1", "db-0");
    assertThat(roll.waitingFor()).isEqualTo("db-2");
  }

  @Test
  void haltsEvenWhenAnotherUnitIsAwayToo() {
    assertThat(next(units("oON"), ROLLING, source("")).now()).isEmpty();
  }

  @Test
  void touchesNoServingUnitWhileAnotherIsAway() {
    assertThat(next(units("oOo"), ROLLING, source("")).now()).containsExactly(1);
    assertThat(next(units("onN"), ROLLING, source("")).now()).isEmpty();
  }

  @Test
  void aRevertedSpecReachesTheBrokenUnitFirst() {
    // db-2 got a bad template; with the spec reverted the others are as wanted and it is not.
    assertThat(next(units("nnO"), ROLLING, source("db-0")).now()).containsExactly(2);
    // The same when it takes the writes.
    assertThat(next(units("oOo"), ROLLING, source("db-1")).now()).containsExactly(1);
  }

  @Test
  void changesAllAtOnceWhenNoneServes() {
    assertThat(next(units("OOO"), ROLLING, source("")).now()).containsExactly(0, 1, 2);
    assertThat(next(units("O"), ROLLING, source("")).now()).containsExactly(0);
  }

  @Test
  void waitsForThoseThatWereChangedWhenNoneServes() {
    assertThat(next(units("OON"), ROLLING, source("")).now()).isEmpty();
  }

  @Test
  void goesOnWhenAChangedUnitIsStoppedOnPurpose() {
    assertThat(next(units("oos"), rolling(0, 2), source("")).now()).containsExactly(1);
  }

  @Test
  void keepsUnitsBelowThePartition() {
    assertThat(next(units("ooo"), rolling(2, 1), source("")).now()).containsExactly(2);
    assertThat(next(units("oon"), rolling(2, 1), source("")).now()).isEmpty();
    assertThat(next(units("oon"), rolling(2, 1), source("")).left()).isEmpty();
    assertThat(next(units("ooo"), rolling(9, 1), source("")).now()).isEmpty();
  }

  @Test
  void takesAsManyAsMayBeAway() {
    assertThat(next(units("ooooo"), rolling(0, 2), source("")).now()).containsExactly(3, 4);
    assertThat(next(units("oooNo"), rolling(0, 2), source("")).now()).containsExactly(4);
    assertThat(next(units("oooNN"), rolling(0, 2), source("")).now()).isEmpty();
    assertThat(next(units("oo"), rolling(0, 5), source("")).now()).containsExactly(0, 1);
  }

  @Test
  void handsOutAllTemplatesWhenPodsChangeOnlyWhenDeleted() {
    var strategy = new UpdateStrategySpec(UpdateStrategySpec.Type.ON_DELETE, null, null);

    assertThat(next(units("ooo"), strategy, source("db-0")).now()).containsExactly(0, 1, 2);
  }

  @Test
  void hasNothingToDoWhenAllAreNew() {
    var roll = next(units("nnn"), ROLLING, source("db-0"));

    assertThat(roll.now()).isEmpty();
    assertThat(roll.left()).isEmpty();
    assertThat(roll.waitingFor()).isEmpty();
  }

  @Test
  void followedToTheEndNeverTakesMoreAwayThanAllowed() {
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
      roll.now().forEach(ordinal -> states.setCharAt(ordinal, 'N'));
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

    assertThat(RollingOrder.next(units("ooo"), ROLLING, source(""), needed).now())
        .containsExactly(1);
    var halted = RollingOrder.next(units("nno"), ROLLING, source(""), needed);
    assertThat(halted.now()).isEmpty();
    assertThat(halted.waitingFor())
        .isEqualTo("a safe moment to restart: orders-3 has no other copy");
  }

  @Test
  void oneThatRecoversIsLeftAloneEvenIfNobodyServes() {
    var needed = Map.of("db-1", "it recovers");

    assertThat(RollingOrder.next(units("OOO"), ROLLING, source(""), needed).now())
        .containsExactly(0, 2);
  }

  @Test
  void unitsThatCanEachBeSparedGoOneAtATime() {
    var needed = Map.of("db-0", "", "db-1", "", "db-2", "");

    assertThat(RollingOrder.next(units("ooo"), rolling(0, 2), source(""), needed).now())
        .containsExactly(2);
  }

  @Test
  void brokenUnitsOfAQuorumDontWaitForEachOther() {
    var needed = Map.of("db-0", "", "db-1", "", "db-2", "", "db-3", "");

    assertThat(RollingOrder.next(units("oOON"), ROLLING, source(""), needed).now())
        .containsExactly(1, 2);
  }

  private static RollingOrder.Roll next(
      List<RollingOrder.Candidate> units, UpdateStrategySpec strategy, RollingOrder.Source source) {
    return RollingOrder.next(units, strategy, source, Map.of());
  }
}
