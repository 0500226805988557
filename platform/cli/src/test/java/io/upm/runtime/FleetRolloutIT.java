package io.upm.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.ToolRun;
import io.upm.runtime.testing.TestCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The waves of the tool must pass with the statuses that the real controllers report. */
class FleetRolloutIT extends WithControllers {
  @Test
  void restartsAndChangesSetsOfSeveralUnitsInWaves() {
    for (String name : List.of("a", "b")) {
      scene.cluster().apply(name, "spec/units=2", "metadata/labels={tier: prod}");
      scene.awaitReady(name, 2);
    }
    Map<String, String> pods = scene.uids();

    assertThat(upm("restart").expect(0).out()).contains("Wave 2 has passed", "2 passed");
    assertThat(scene.uids().values()).hasSize(4).doesNotContainAnyElementsOf(pods.values());

    assertThat(upm("set", "--memory", "3Gi", "max_links=9").expect(0).out()).contains("2 passed");
    assertThat(upm("set", "--memory", "3Gi", "max_links=9").expect(0).out())
        .contains("0 to change, 2 changed already");
  }

  private ToolRun upm(String... arguments) {
    return ToolRun.of(
        Stream.of(
                List.of(arguments),
                List.of("-l", "tier=prod", "--soak", "3s", "--timeout", "1m", "--yes"),
                List.of(
                    "-n", scene.cluster().namespace(), "--kubeconfig", TestCluster.kubeconfig()))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }
}
