package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the parts of the benchmark that need no node. */
class SlowMachineBenchmarkTest {
  @Test
  void eachEngineHasAnExampleWithASmallCpuRequest() throws IOException {
    List<SmokeScenario> engines = SlowMachineBenchmark.chosenEngines();

    assertThat(engines).hasSize(6);
    for (SmokeScenario smoke : engines) {
      assertThat(SmokeScenario.withSmallCpuRequest(smoke.manifestWithDefaultTimeouts()))
          .contains("requests: {cpu: 100m", "name: " + smoke.setName + "\n");
    }
  }

  @Test
  void enginesThatDoNotFitRunInEvenGroups() {
    List<Integer> six = List.of(1, 2, 3, 4, 5, 6);

    assertThat(SlowMachineBenchmark.split(six, 8)).containsExactly(six);
    assertThat(SlowMachineBenchmark.split(six, 4))
        .containsExactly(List.of(1, 3, 5), List.of(2, 4, 6));
    assertThat(SlowMachineBenchmark.split(six, 1)).hasSize(6);
  }
}
