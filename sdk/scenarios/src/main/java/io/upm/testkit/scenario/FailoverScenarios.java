package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;

/** Scenarios 6 to 8 check that acknowledged writes survive the loss of Pods and volumes. */
interface FailoverScenarios {
  @Scenario(
      id = "6",
      action = "weakens durability, and the primary crashes",
      result =
          "Status names the setting until it is reverted. The old primary rejoins with all data.",
      needs = Prerequisite.WEAKENINGS)
  @Order(60)
  default void weakenedDurabilityIsReported(ScenarioRun run) throws Exception {
    ScenarioSet set = run.sharedSet();
    List<EngineAdapter.Weakening> weakenings = run.engine.durabilityWeakenings().require();
    for (EngineAdapter.Weakening weakening : weakenings) {
      String primary = set.primary();
      assertThat(set.status()).doesNotContain(weakening.setting());
      weakening.apply().run(set, primary);
      set.awaitProblem(weakening.setting());

      if (weakening.equals(weakenings.getLast()) && set.units().size() > 1) {
        // These writes may be lost until the replicas have them, so the crash comes after that.
        set.writeSome();
        set.replicas().forEach(set::verifyData);
        set.faults().killPod(primary);
        // A setting that survives the crash may keep the set from being Ready until the revert.
        set.writeSome();
      }
      Eventually.passes("the setting is reverted", () -> weakening.revert().run(set, primary));
      set.verifyHealthyWithAllData();
      assertThat(set.status()).doesNotContain(weakening.setting());
    }
  }

  @Scenario(
      id = "7",
      action = "has a heavy load during a switchover and during a failover",
      result = "Writes resume without waiting for the load to end, and none is lost.",
      needs = {Prerequisite.REPLICATION, Prerequisite.LOAD})
  @Order(70)
  default void writesResumeUnderLoad(ScenarioRun run) throws Exception {
    ScenarioSet set = run.sharedSet();
    underLoad(
        run,
        () -> {
          if (run.upmChoosesPrimary()) {
            set.upm("switchover", set.name(), "--to", set.replicas().getFirst()).requireSuccess();
          } else {
            set.faults().restartPod(set.primary());
          }
        });
    underLoad(run, () -> set.faults().killPod(set.primary()));
  }

  @Scenario(
      id = "8a",
      action = "loses the primary's volumes while clients write",
      result = "The set heals by itself, and no write is lost.",
      needs = Prerequisite.REPLICATION)
  @Order(80)
  default void lostVolumeOfThePrimaryHeals(ScenarioRun run) throws IOException {
    ScenarioSet set = run.sharedSet();
    try (var writer = set.startWriter()) {
      writer.awaitMoreWrites();
      set.faults().loseVolumes(List.of(set.primary()));
      writer.awaitMoreWrites();
    }
    set.verifyHealthyWithAllData();
  }

  @Scenario(
      id = "8b",
      action = "loses the volumes of the primary and of one replica",
      result = "The set heals, or the advised action recovers all data of the survivor.",
      needs = Prerequisite.REPLICATION)
  @Order(85)
  default void lostMajorityIsRecoveredFromTheSurvivor(ScenarioRun run) throws IOException {
    ScenarioSet set = run.sharedSet();
    String survivor = set.replicas().getLast();
    set.faults().loseVolumes(set.units().stream().filter(unit -> !unit.equals(survivor)).toList());

    Eventually.holds(
        "the set has recovered from " + survivor,
        () -> {
          run.engine.recoverFromSurvivor(set, survivor);
          return set.isReady();
        });
    set.verifyHealthyWithAllData();
  }

  private static void underLoad(ScenarioRun run, Runnable changeOfPrimary) throws Exception {
    ScenarioSet set = run.sharedSet();
    try (var writer = set.startWriter();
        var _ = run.engine.heavyLoad().require().start(set)) {
      writer.awaitMoreWrites();
      changeOfPrimary.run();
      writer.awaitMoreWrites();
    }
    set.verifyHealthyWithAllData();
  }
}
