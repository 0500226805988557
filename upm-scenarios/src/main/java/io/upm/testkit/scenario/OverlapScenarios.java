package io.upm.testkit.scenario;

import static io.upm.testkit.scenario.WalkOperation.HIBERNATION;
import static io.upm.testkit.scenario.WalkOperation.LOG_ARCHIVING;
import static io.upm.testkit.scenario.WalkOperation.REBUILD;
import static io.upm.testkit.scenario.WalkOperation.REPLICA_STOP;
import static io.upm.testkit.scenario.WalkOperation.SCALE_IN;
import static io.upm.testkit.scenario.WalkStep.LONGEST_DELAY;

import java.util.List;
import org.junit.jupiter.api.Order;

/** Scenario 13 checks what two operations do to each other. See {@link OverlapWalk}. */
interface OverlapScenarios {
  @Scenario(
      id = "13a",
      action =
          "scales in a hibernated set; or archives logs while the only replica is stopped or rebuilt",
      result = "The same as in 13b.",
      needs = Prerequisite.REPLICATION)
  @Order(190)
  default void overlapsThatCanBlockASetEnd(ScenarioRun run) throws Exception {
    run.deleteAllSets();
    if (run.engine.logArchiving().value().isPresent()) {
      new OverlapWalk(run, Math.max(2, run.engine.minimumUnitsWithData()))
          .replay(
              List.of(
                  new WalkStep(REPLICA_STOP, LOG_ARCHIVING, LONGEST_DELAY),
                  new WalkStep(REBUILD, LOG_ARCHIVING, 2)));
    } else {
      new OverlapWalk(run, Math.max(3, run.engine.minimumUnitsWithData() + 1))
          .replay(List.of(new WalkStep(HIBERNATION, SCALE_IN, LONGEST_DELAY)));
    }
  }

  @Scenario(
      id = "13b",
      action = "starts a second operation during a first, in a seeded order, while a client writes",
      result =
          "No write is lost, and a Ready set accepts writes. Each operation ends, or is refused with advice that works. The newest backup restores.")
  @Order(200)
  default void randomOverlapsLoseNothingAndEnd(ScenarioRun run) throws Exception {
    var settings = WalkSettings.from(System.getenv());
    run.deleteAllSets();
    var walk =
        new OverlapWalk(run, run.engine.replication().value().isPresent() ? settings.units() : 1);
    if (settings.steps().isEmpty()) {
      walk.walkRandomly(settings.seed(), settings.duration());
    } else {
      walk.replay(settings.steps());
    }
  }
}
