package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.DataSafety;
import java.util.List;
import org.junit.jupiter.api.Order;

/** Scenario 14 checks that copies are exact, which numbered rows can't show. */
interface CopyScenarios {
  @Scenario(
      id = "14",
      action = "stores awkward data, replaces each unit's volumes in turn, and restores a backup",
      result = "Content, definitions and privileges equal the original.",
      needs = Prerequisite.AWKWARD_DATA)
  @Order(180)
  default void copiesEqualTheOriginal(ScenarioRun run) throws Exception {
    EngineAdapter.AwkwardData data = run.engine.awkwardData().require();
    ScenarioSet set = run.sharedSet();
    data.create(set);
    set.verifyHealthyWithAllData();
    List<String> original = data.fingerprint(set);
    assertThat(original).as("the fingerprint").isNotEmpty();

    if (run.engine.replication().value().isPresent()) {
      for (String unit : set.units()) {
        set.faults().loseVolumes(List.of(unit));
        set.verifyHealthyWithAllData();
        verifyEqual(data, set, original);
      }
    }

    if (run.engine.backupAction().value().isPresent()) {
      new ScenarioBackups(run, "awkward").take(set, "awkward");
      ScenarioSet restored = run.defineSmallSet("restored");
      ScenarioBackups.startRestore("awkward", set, restored);
      restored.verifyHealthyWithAllData();
      verifyEqual(data, restored, original);
    }
  }

  private static void verifyEqual(
      EngineAdapter.AwkwardData data, ScenarioSet copy, List<String> original) {
    List<String> found =
        Eventually.returns(copy.name() + " can be read", () -> data.fingerprint(copy));
    DataSafety.verify(
        copy.name() + " equals the original",
        () -> assertThat(found).containsExactlyElementsOf(original));
  }
}
