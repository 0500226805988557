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
    walk(run, OverlapWalk.NO_BYSTANDERS, List.of());
  }

  @Scenario(
      id = "13c",
      action =
          "does the same beside other clients, and also dumps the primary and replaces the volumes",
      result =
          "The same as in 13b. A consumer misses nothing unnoticed, and no backup blocks a writer behind another client. Each operation ends, or names the stopped consumer that it waits for.",
      needs = Prerequisite.BYSTANDERS)
  @Order(210)
  default void plannedWorkHarmsNoBystander(ScenarioRun run) throws Exception {
    // Even the shortest walk has the two operations that 13b lacks.
    walk(
        run,
        run.engine.bystanders().require(),
        List.of(WalkStep.parse("dump+backup+1"), WalkStep.parse("volume-replacement+backup+5")));
  }

  private static void walk(
      ScenarioRun run, EngineAdapter.Bystanders bystanders, List<WalkStep> opening)
      throws Exception {
    var settings = WalkSettings.from(System.getenv());
    run.deleteAllSets();
    var walk =
        new OverlapWalk(
            run, run.engine.replication().value().isPresent() ? settings.units() : 1, bystanders);
    if (settings.steps().isEmpty()) {
      walk.walkRandomly(opening, settings.seed(), settings.duration());
    } else {
      walk.replay(settings.steps());
    }
  }
}
