package io.upm.runtime.preflight;

import static io.upm.operations.ReleaseFloor.VERSION;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.EngineContainer;
import io.upm.api.Unit;
import io.upm.api.UnitStatus;
import io.upm.operations.Fields;
import io.upm.operations.ReleaseFloor;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import java.util.List;
import java.util.Optional;

/** Finds the programs that are older than the {@link ReleaseFloor}. Has no side effects. */
final class OldPrograms {
  private OldPrograms() {}

  /** The agents of an old runtime are not listed, because its upgrade is their remedy too. */
  static List<UpgradeObstacle> in(CurrentInstallation installation, EngineRegistry bundled) {
    List<UpgradeObstacle> runtimes =
        installation.runtimes().stream().flatMap(one -> ofRuntime(one).stream()).toList();
    return runtimes.isEmpty()
        ? installation.units().stream().flatMap(unit -> ofUnit(unit, bundled).stream()).toList()
        : runtimes;
  }

  private static Optional<UpgradeObstacle> ofRuntime(Deployment runtime) {
    return Optional.ofNullable(runtime.getMetadata().getLabels().get("app.kubernetes.io/version"))
        .filter(ReleaseFloor::excludes)
        .map(version ->
            UpgradeObstacle.of(
                runtime,
                "It runs UPM %s, and this release is installed only over %s or later."
                    .formatted(version, VERSION),
                "Upgrade to %s first, as its changelog says, and wait until it has upgraded the agents."
                    .formatted(VERSION)));
  }

  /**
   * A unit without a Pod has no agent in its status, and gets the current one with its next Pod.
   */
  private static Optional<UpgradeObstacle> ofUnit(Unit unit, EngineRegistry bundled) {
    UnitStatus status = unit.getStatus();
    if (status == null || status.agent() == null) {
      return Optional.empty();
    }
    String agent = Fields.text(status.agent().version());
    if (ReleaseFloor.excludes(agent)) {
      return Optional.of(
          UpgradeObstacle.of(
              unit,
              "Its agent has version %s, and this release needs %s or later."
                  .formatted(agent, VERSION),
              agentRemedy(unit, status)));
    }
    String plugin = Fields.text(status.agent().plugin());
    return EngineContainer.of(unit)
        .flatMap(container -> bundled.find(container.type()))
        .filter(_ -> ReleaseFloor.excludes(plugin))
        .map(engine -> ofPlugin(unit, engine, plugin));
  }

  private static String agentRemedy(Unit unit, UnitStatus status) {
    String name = unit.getMetadata().getName();
    String namespace = unit.getMetadata().getNamespace();
    String reason =
        Conditions.find(status.conditions(), ConditionTypes.AGENT_CURRENT)
            .map(Condition::getReason)
            .orElse("");
    return switch (reason) {
      case "Due", "Changing" ->
          "The runtime is upgrading it. Wait until it has finished:\n  upm status unit/%s -n %s"
              .formatted(name, namespace);
      case "Refused" ->
          "Its upgrade has failed. Fix the cause that its condition AgentCurrent names:\n  kubectl describe unit %s -n %s"
              .formatted(name, namespace);
      default ->
          "Check that the chart's value agentImage.reference is the image of %s. If agentImage.changes is WithPod, replace the Pod:\n  upm restart unit/%s -n %s"
              .formatted(VERSION, name, namespace);
    };
  }

  private static UpgradeObstacle ofPlugin(Unit unit, Engine engine, String version) {
    String id = engine.plugin().id();
    return UpgradeObstacle.of(
        unit,
        "It runs version %s of plugin %s, and this release needs %s or later."
            .formatted(version, id, VERSION),
        "Wait until the plugin's rollout has finished. If spec.plugin.version or a Plugin object keeps the old version, remove that:\n  upm plugin list");
  }
}
