package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;

/** Scenario 16 takes a set through the stages of a CA's rotation. */
interface CaScenarios {
  @Scenario(
      id = "16",
      action = "rotates the set's CA under writes, and then restarts a replica",
      result = "No Pod is replaced, TLS works in each stage, and the replica rejoins.",
      needs = Prerequisite.TLS)
  @Order(186)
  default void theCaRotates(ScenarioRun run) throws Exception {
    ScenarioSet set = run.sharedSet();
    String published = set.name() + "-ca-cert";
    String original = set.secretValue(published, "ca.crt");
    List<JsonNode> pods = podUids(run, set);
    try (var writer = set.startWriter()) {
      var nextStage = Map.of("upm.io/next-stage-at", "now");
      for (Map<String, String> request :
          List.of(Map.of("upm.io/rotate-ca", "1h"), nextStage, nextStage)) {
        String before = set.secretValue(published, "ca.crt");
        run.namespace.patch(
            "Secret",
            set.name() + "-cluster-ca",
            Map.of("metadata", Map.of("annotations", request)));
        Eventually.holds(
            "the next stage begins", () -> !set.secretValue(published, "ca.crt").equals(before));
        set.refreshMountedSecrets();
        for (String unit : set.units()) {
          Eventually.passes(
              unit + " accepts TLS", () -> run.engine.tlsHandshake().require().run(set, unit));
        }
        writer.awaitMoreWrites();
      }
    }

    assertThat(set.secretValue(published, "ca.crt")).doesNotContain(original);
    assertThat(podUids(run, set)).isEqualTo(pods);
    run.namespace.delete("Pod", set.replicaOrOnlyUnit());
    Eventually.holds("the Pod is gone", () -> !podUids(run, set).equals(pods));
    set.verifyHealthyWithAllData();
  }

  private static List<JsonNode> podUids(ScenarioRun run, ScenarioSet set) {
    return set.units().stream()
        .map(unit -> run.namespace.get("Pod", unit).at("/metadata/uid"))
        .toList();
  }
}
