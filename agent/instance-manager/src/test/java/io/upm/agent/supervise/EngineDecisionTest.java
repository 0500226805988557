package io.upm.agent.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.supervise.EngineSituation.Availability;
import io.upm.agent.supervise.EngineSituation.Config;
import io.upm.agent.supervise.EngineSituation.Data;
import io.upm.agent.supervise.EngineSituation.DesiredState;
import io.upm.agent.supervise.EngineSituation.Engine;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the decision exhaustively, for every possible situation. */
class EngineDecisionTest {
  private static final List<EngineSituation> ALL = all();
  private static final Set<EngineStep> RESTING =
      EnumSet.of(
          EngineStep.AWAIT_DOCUMENT,
          EngineStep.AWAIT_PLUGIN,
          EngineStep.AWAIT_RESTORE,
          EngineStep.PAUSE,
          EngineStep.WATCH,
          EngineStep.REST,
          EngineStep.FINISH);

  @Test
  void engineIsStoppedOnlyWhenThatIsDesired() {
    assertThat(ALL)
        .filteredOn(situation -> EngineDecision.next(situation) == EngineStep.STOP)
        .isNotEmpty()
        .allMatch(situation -> situation.desired() != DesiredState.RUN)
        .allMatch(situation -> situation.engine() == Engine.PRESENT);
  }

  @Test
  void engineIsStoppedForARestartOnlyWithAllThatItTakesToStartIt() {
    assertThat(ALL)
        .filteredOn(situation -> situation.desired() == DesiredState.RESTART)
        .filteredOn(situation -> EngineDecision.next(situation) == EngineStep.STOP)
        .isNotEmpty()
        .allMatch(situation -> situation.availability() == Availability.ALL)
        .allMatch(situation ->
            situation.config() == Config.GOOD
                || situation.config() == Config.UNCHECKED
                || situation.config() == Config.LAST_GOOD);
  }

  @Test
  void engineIsKilledOnlyAfterItsGracePeriod() {
    assertThat(ALL)
        .filteredOn(situation -> EngineDecision.next(situation) == EngineStep.KILL)
        .isNotEmpty()
        .allMatch(situation -> situation.engine() == Engine.OVERDUE);
  }

  @Test
  void nothingIsTouchedWithoutADocumentUnlessTheContainerEnds() {
    assertThat(ALL)
        .filteredOn(situation -> situation.availability() == Availability.NO_DOCUMENT)
        .filteredOn(situation -> situation.desired() != DesiredState.END)
        .filteredOn(
            situation -> EnumSet.of(Engine.ABSENT, Engine.PRESENT).contains(situation.engine()))
        .extracting(EngineDecision::next)
        .containsOnly(EngineStep.AWAIT_DOCUMENT, EngineStep.WATCH);
  }

  @Test
  void engineIsStartedOnlyWhenEverythingIsThere() {
    assertThat(ALL)
        .filteredOn(situation -> EngineDecision.next(situation) == EngineStep.START)
        .isNotEmpty()
        .allMatch(situation -> situation.engine() == Engine.ABSENT)
        .allMatch(situation ->
            situation.desired() == DesiredState.RUN || situation.desired() == DesiredState.RESTART)
        .allMatch(situation -> situation.availability() == Availability.ALL)
        .allMatch(situation -> situation.data() == Data.INITIALIZED)
        .allMatch(situation ->
            situation.config() == Config.GOOD || situation.config() == Config.LAST_GOOD)
        .noneMatch(EngineSituation::backingOff);
  }

  @Test
  void volumeIsInitialisedOnlyOnceAndOnlyForAConfigurationThatCanBeRendered() {
    assertThat(ALL)
        .filteredOn(situation -> EngineDecision.next(situation) == EngineStep.INITIALIZE)
        .isNotEmpty()
        .allMatch(situation -> situation.engine() == Engine.ABSENT)
        .allMatch(situation ->
            situation.desired() == DesiredState.RUN || situation.desired() == DesiredState.RESTART)
        .allMatch(situation -> situation.data() == Data.EMPTY)
        .noneMatch(situation -> situation.config() == Config.DUE)
        .noneMatch(situation -> situation.config() == Config.REFUSED);
  }

  @Test
  void aRestoreIsAwaitedWithAConfigurationThatItCanWorkWith() {
    assertThat(ALL)
        .filteredOn(situation -> EngineDecision.next(situation) == EngineStep.AWAIT_RESTORE)
        .isNotEmpty()
        .allMatch(situation -> situation.engine() == Engine.ABSENT)
        .allMatch(situation -> situation.data() == Data.TO_BE_RESTORED)
        .noneMatch(situation -> situation.config() == Config.DUE)
        .noneMatch(situation -> situation.config() == Config.REFUSED);
  }

  @Test
  void theAgentExitsOnlyOnRequestAndWithoutAnEngine() {
    assertThat(ALL)
        .filteredOn(situation -> EngineDecision.next(situation) == EngineStep.FINISH)
        .isNotEmpty()
        .allMatch(situation -> situation.desired() == DesiredState.END)
        .allMatch(situation -> situation.engine() == Engine.ABSENT);
  }

  /** In a model in which every step succeeds, every initial situation reaches a stable state. */
  @Test
  void everySituationComesToRestWhereItShould() {
    for (EngineSituation start : ALL) {
      EngineSituation situation = start;
      EngineStep step = EngineDecision.next(situation);
      int steps = 0;
      for (; !RESTING.contains(step); step = EngineDecision.next(situation)) {
        situation = after(step, situation);
        assertThat(steps++).as("steps from %s", start).isLessThan(12);
      }
      assertThat(step).as("end from %s", start).isIn(expected(situation));
    }
  }

  private static Set<EngineStep> expected(EngineSituation situation) {
    if (situation.desired() == DesiredState.END) {
      return EnumSet.of(EngineStep.FINISH);
    }
    if (situation.desired() == DesiredState.CHECKED
        && situation.availability() != Availability.NO_DOCUMENT) {
      return EnumSet.of(
          situation.availability() == Availability.ALL ? EngineStep.REST : EngineStep.AWAIT_PLUGIN);
    }
    return switch (situation.availability()) {
      case NO_DOCUMENT -> EnumSet.of(EngineStep.AWAIT_DOCUMENT, EngineStep.WATCH);
      case NO_PLUGIN ->
          situation.desired() == DesiredState.STOPPED
              ? EnumSet.of(EngineStep.REST)
              : EnumSet.of(EngineStep.AWAIT_PLUGIN, EngineStep.WATCH);
      case ALL ->
          situation.desired() == DesiredState.STOPPED
              ? EnumSet.of(EngineStep.REST)
              : situation.backingOff()
                  ? EnumSet.of(EngineStep.PAUSE, EngineStep.WATCH)
                  : situation.data() == Data.TO_BE_RESTORED
                      ? EnumSet.of(EngineStep.AWAIT_RESTORE, EngineStep.WATCH)
                      : EnumSet.of(EngineStep.WATCH);
    };
  }

  private static EngineSituation after(EngineStep step, EngineSituation before) {
    Engine engine =
        switch (step) {
          case START -> Engine.PRESENT;
          case STOP -> Engine.STOPPING;
          case AWAIT_STOP, KILL -> Engine.ABSENT;
          default -> before.engine();
        };
    Config config =
        step != EngineStep.CONFIGURE
            ? before.config()
            : before.data() == Data.INITIALIZED ? Config.GOOD : Config.UNCHECKED;
    // A restart is complete once the new process has started.
    DesiredState wish =
        step == EngineStep.START && before.desired() == DesiredState.RESTART
            ? DesiredState.RUN
            : before.desired();
    return new EngineSituation(
        wish,
        before.availability(),
        engine,
        config,
        step == EngineStep.INITIALIZE ? Data.INITIALIZED : before.data(),
        before.backingOff());
  }

  private static List<EngineSituation> all() {
    var all = new ArrayList<EngineSituation>();
    for (DesiredState wish : DesiredState.values()) {
      for (Availability given : Availability.values()) {
        for (Engine engine : Engine.values()) {
          for (Config config : Config.values()) {
            for (Data data : Data.values()) {
              for (boolean pausing : new boolean[] {false, true}) {
                all.add(new EngineSituation(wish, given, engine, config, data, pausing));
              }
            }
          }
        }
      }
    }
    return all;
  }
}
