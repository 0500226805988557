package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.upm.api.Conditions;
import io.upm.api.FailureCause;
import io.upm.runtime.agent.AgentProbation;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.ContainerFindings;
import io.upm.spi.EnginePlugin;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a Unit's status says about the cause of a failure. */
class FailureCauseTest {

  @Test
  void namesALimitRangeThatGivesTooLittleMemory() {
    UnitViews views = refusedWithDefaultMemory("128Mi");

    assertThat(views.status().failureCause()).isEqualTo("LimitRangeTooLow");
    assertThat(configMessage(views))
        .startsWith(
            "the namespace's LimitRange sets the memory limit to 128Mi, but the engine needs at"
                + " least 256Mi: set spec.resources.limits.memory");
  }

  @Test
  void mentionsASufficientDefaultBesideTheRefusal() {
    UnitViews views = refusedWithDefaultMemory("512Mi");

    assertThat(views.status().failureCause()).isNull();
    assertThat(configMessage(views))
        .isEqualTo("too large (the namespace's LimitRange sets the memory limit to 512Mi)");
  }

  @Test
  void doesNotBlameALimitRangeThatAddedNothing() {
    UnitViews views = refusedWithDefaultMemory("128Mi");
    views.pod.orElseThrow().getMetadata().getAnnotations().remove("kubernetes.io/limit-ranger");

    assertThat(views.status().failureCause()).isNull();
    assertThat(configMessage(views)).isEqualTo("too large");
  }

  @Test
  void passesOnTheAgentsCause() {
    var views = new UnitViews();
    views.runPod();
    AgentView.Report old = views.report(AgentView.Process.CRASHED, false);
    var killed =
        new AgentView.Report(
            old.agentVersion(),
            old.plugin(),
            old.pluginDigest(),
            old.revision(),
            old.process(),
            old.reason(),
            1,
            old.health(),
            old.config(),
            old.accounts(),
            old.tree(),
            old.run(),
            List.of(),
            Optional.of(FailureCause.ENGINE_KILLED),
            ContainerFindings.NONE,
            AgentProbation.NONE,
            EnginePlugin.SPI_VERSION);
    views.agent = Optional.of(new AgentView(true, UnitViews.NOW, "", Optional.of(killed)));

    assertThat(views.status().failureCause()).isEqualTo("EngineKilled");
  }

  private static UnitViews refusedWithDefaultMemory(String memory) {
    var views = new UnitViews();
    views.runPod();
    Pod pod = views.pod.orElseThrow();
    pod.getMetadata().getAnnotations().put("kubernetes.io/limit-ranger", "LimitRanger plugin set");
    pod.getSpec()
        .getContainers()
        .getFirst()
        .setResources(
            new ResourceRequirementsBuilder().addToLimits("memory", new Quantity(memory)).build());
    views.agentReports(new AgentView.Config("", false, List.of(), "too large", 1, List.of()));
    return views;
  }

  private static String configMessage(UnitViews views) {
    return Conditions.find(views.status().conditions(), "ConfigApplied").orElseThrow().getMessage();
  }
}
