package io.upm.runtime.unit;

import static io.upm.api.ConditionTypes.AGENT_CURRENT;

import io.upm.api.Conditions.DesiredCondition;
import java.util.Optional;

/**
 * Derives the condition {@code AgentCurrent}, which a Unit has while its agent is being upgraded,
 * or can't run its plugin. Has no side effects.
 */
final class AgentCondition {
  private static final String CHANGES_WITH_POD = "ChangesWithPod";

  private AgentCondition() {}

  static Optional<DesiredCondition> of(UnitView view, Optional<AgentStep> step) {
    Optional<String> withheld =
        PluginDelivery.obstacle(view).map(obstacle -> describeWithheldPlugin(view, obstacle));
    return step.map(one ->
            DesiredCondition.not(
                AGENT_CURRENT,
                reason(one),
                one.message() + withheld.map("; until then, "::concat).orElse("")))
        .or(() -> withheld.map(clause -> withoutUpgrade(view, clause)));
  }

  private static String describeWithheldPlugin(UnitView view, String obstacle) {
    boolean hasPlugin = !view.currentReport().orElseThrow().pluginDigest().isEmpty();
    return "%s, because %s"
        .formatted(hasPlugin ? "the unit keeps its plugin" : "the engine can't start", obstacle);
  }

  private static DesiredCondition withoutUpgrade(UnitView view, String withheld) {
    String desired = view.agentImage().reference();
    boolean hasDesiredImage =
        view.children()
            .pod()
            .flatMap(pod -> AgentUpgrade.image(pod, view.currentReport().orElseThrow()))
            .filter(desired::equals)
            .isPresent();
    return hasDesiredImage
        ? DesiredCondition.not(
            AGENT_CURRENT,
            "TooOld",
            "%s; replace %s with a newer image in the chart's value agentImage.reference"
                .formatted(withheld, desired))
        : DesiredCondition.not(
            AGENT_CURRENT,
            CHANGES_WITH_POD,
            withheld + "; the agent is upgraded when the Pod is replaced");
  }

  private static String reason(AgentStep step) {
    return switch (step) {
      case AgentStep.KeepUntilPodReplaced _ -> CHANGES_WITH_POD;
      case AgentStep.Install _ -> "Due";
      case AgentStep.Await _ -> "Changing";
      case AgentStep.Refused _ -> "Refused";
    };
  }
}
