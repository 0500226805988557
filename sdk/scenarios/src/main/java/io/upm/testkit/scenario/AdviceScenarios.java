package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;

/** Scenario 9 checks what {@code upm status} says about a unit that is down. */
interface AdviceScenarios {
  @Scenario(
      id = "9",
      action = "follows the advice for a unit whose files are damaged",
      result =
          "The advice works as typed. Status quotes the engine's error and offers no data loss. A new volume heals.",
      needs = {Prerequisite.FILE_DAMAGE, Prerequisite.REPLICATION})
  @Order(90)
  default void adviceWorksAsTypedAndQuotesTheEngine(ScenarioRun run) throws IOException {
    ScenarioSet set = run.sharedSet();
    EngineAdapter.FileDamage damage = run.engine.fileDamage().require();
    String unit = set.replicas().getFirst();
    set.upm("stop", "unit/" + unit).requireSuccess();
    set.assertNoDataLossOffered();

    String volume = set.manifest.spec.at("/storages/0/mountPath").asText();
    assertThat(
            set.exec(
                unit,
                "find",
                volume,
                "-type",
                "f",
                "-name",
                damage.fileName(),
                "-print",
                "-exec",
                "sh",
                "-c",
                "echo damaged >\"$1\"",
                "sh",
                "{}",
                ";"))
        .as("files named %s", damage.fileName())
        .isNotBlank();
    set.upm("start", "unit/" + unit, "--wait=false").requireSuccess();
    set.awaitProblem(damage.engineError());
    set.assertNoDataLossOffered();
    set.followAdvice("^upm logs");
    set.writeSome();

    set.faults().loseVolumes(List.of(unit));
    set.verifyHealthyWithAllData();
  }
}
