package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.DesiredAgent;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.rollout.PluginRollout;
import io.upm.runtime.rollout.UnitFinding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The Pod has an agent of 0.4.0 from the image upm-agent:1, and an outdated plugin. */
class PluginDeliveryTest {
  private final UnitViews views = new UnitViews();
  private final PluginRollout rollout =
      new PluginRollout(() -> views.now, () -> Stream.of(views.unit), _ -> {});

  @BeforeEach
  void runWithAnOutdatedPlugin() {
    views.runPod();
    views.pluginDigest = "00".repeat(32);
    views.spiVersion = "";
    views.engine.requiredSpi = ">=0.1.5 & <0.2.0";
  }

  private DesiredAgent deliver() {
    views.agentReports(new AgentView.Tree("", List.of()));
    return new PluginDelivery(rollout, views.engine)
        .applyTo(views.view(), views.decide())
        .agent()
        .orElseThrow()
        .desired();
  }

  private Optional<Condition> agentCurrent() {
    return Conditions.find(views.status().conditions(), ConditionTypes.AGENT_CURRENT);
  }

  @Test
  void anAgentGetsAPluginThatItsSpiSatisfies() {
    views.engine.requiredSpi = ">=0.1.4 & <0.2.0";

    DesiredAgent desired = deliver();

    assertThat(desired.plugin()).isPresent();
    assertThat(desired.replacesPlugin()).isTrue();
    assertThat(agentCurrent()).isEmpty();
  }

  @Test
  void anAgentWithAnOlderSpiGetsOnlyItsDocumentAndTakesNoTurn() {
    views.agentImage = new AgentImage("upm-agent:2", false);

    DesiredAgent desired = deliver();

    assertThat(desired.plugin()).isEmpty();
    assertThat(desired.document()).contains("solo-0");
    assertThat(rollout.hasTurn(UnitKey.of(views.unit))).isFalse();
    assertThat(rollout.progress(views.engine.plugin(), _ -> true).pending())
        .extracting(UnitFinding::description)
        .containsExactly(
            "unit demo/solo-0 keeps its version, because plugin acme@1.0.0 needs SPI >=0.1.5 & <0.2.0, and the agent has 0.1.4");
    assertThat(agentCurrent().orElseThrow().getReason()).isEqualTo("ChangesWithPod");
    assertThat(agentCurrent().orElseThrow().getMessage())
        .startsWith("the unit keeps its plugin, because plugin acme@1.0.0 needs SPI");
  }

  @Test
  void thePluginFollowsTheAgentsUpgrade() {
    views.agentImage = new AgentImage("upm-agent:2", true);
    assertThat(deliver().plugin()).isEmpty();
    assertThat(agentCurrent().orElseThrow().getReason()).isEqualTo("Due");
    assertThat(agentCurrent().orElseThrow().getMessage()).contains("until then, the unit keeps");

    views.spiVersion = "0.1.5";

    assertThat(deliver().replacesPlugin()).isTrue();
  }

  @Test
  void statusNamesAnOutdatedAgentImageInTheChart() {
    assertThat(deliver().plugin()).isEmpty();

    assertThat(agentCurrent().orElseThrow().getReason()).isEqualTo("TooOld");
    assertThat(agentCurrent().orElseThrow().getMessage())
        .contains("replace upm-agent:1", "agentImage.reference");
  }

  @Test
  void anAgentBelowTheFloorIsUpgradedButGetsNoPlugin() {
    views.agentVersion = "0.3.0";
    views.engine.requiredSpi = ">=0.1.0 & <0.2.0";
    views.agentImage = new AgentImage("upm-agent:2", true);

    assertThat(deliver().plugin()).isEmpty();

    assertThat(views.decide().agentStep()).containsInstanceOf(AgentStep.Install.class);
    assertThat(agentCurrent().orElseThrow().getMessage()).contains("the agent has version 0.3.0");
    assertThat(Conditions.isTrue(views.status().conditions(), ConditionTypes.READY)).isTrue();
  }
}
