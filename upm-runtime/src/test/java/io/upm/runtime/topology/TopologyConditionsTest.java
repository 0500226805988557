package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Conditions.DesiredCondition;
import io.upm.spi.topology.TopologyCondition;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopologyConditionsTest {
  @Test
  void aPluginAddsConditionsButReplacesNone() {
    var own = DesiredCondition.not("TopologyReady", "SyncTopologyPending", "There is no primary.");

    assertThat(
            TopologyConditions.withPluginConditions(
                List.of(own),
                List.of(
                    new TopologyCondition("TopologyReady", true, "Forged", ""),
                    new TopologyCondition("Paused", true, "Forged", ""),
                    new TopologyCondition("UserReady", false, "SyncUserFailed", "first"),
                    new TopologyCondition("UserReady", true, "SyncUserSucceed", "second"))))
        .containsExactly(own, DesiredCondition.not("UserReady", "SyncUserFailed", "first"));
  }
}
