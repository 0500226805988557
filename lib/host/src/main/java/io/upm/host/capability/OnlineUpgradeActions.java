package io.upm.host.capability;

import io.upm.records.capability.OnlineUpgradeCodec;
import io.upm.records.capability.OnlineUpgradeCodec.Action;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.capability.OnlineUpgradeCapability;
import io.upm.spi.capability.UpgradeStep;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns an {@link OnlineUpgradeCapability} into the actions that an Upgrade calls. */
final class OnlineUpgradeActions {
  private OnlineUpgradeActions() {}

  static List<AgentAction<?>> of(OnlineUpgradeCapability upgrade) {
    return Stream.of(Action.values())
        .<AgentAction<?>>map(action ->
            AdaptedAction.of(
                action.id(),
                UpgradeStep.class,
                ActionDescriptor.Engine.RUNNING,
                "Used by an Upgrade: " + purpose(action),
                CapabilityActions.<UpgradeStep>withRefusal((step, context) ->
                    new ActionResult("The step is done.", run(upgrade, action, step, context)))))
        .toList();
  }

  private static String purpose(Action action) {
    return switch (action) {
      case CHECK -> "lists what prevents an online upgrade.";
      case PUBLISH -> "freezes the schema, and keeps all further changes for the copy.";
      case FENCE -> "makes the upgraded copy refuse writes.";
      case FOLLOW -> "starts or repairs the replication from the writer, and reports its lag.";
      case PREPARE -> "prepares the fenced set for taking the writes.";
      case HAND_OVER -> "fences the writer, and applies its last changes.";
      case OPEN -> "lets the set accept writes.";
      case DETACH -> "stops the replication, so that the fenced set can be upgraded.";
      case CLEAN_UP -> "removes the upgrade's objects from the server.";
    };
  }

  private static Map<String, String> run(
      OnlineUpgradeCapability upgrade, Action action, UpgradeStep step, ActionContext context) {
    Function<Runnable, Map<String, String>> withoutValues =
        work -> {
          work.run();
          return Map.of();
        };
    return switch (action) {
      case CHECK -> OnlineUpgradeCodec.encode(upgrade.check(step, context));
      case PUBLISH -> OnlineUpgradeCodec.encode(upgrade.publish(step, context));
      case FOLLOW -> OnlineUpgradeCodec.encode(upgrade.follow(step, context));
      case FENCE -> withoutValues.apply(() -> upgrade.fence(step, context));
      case PREPARE -> withoutValues.apply(() -> upgrade.prepareHandOver(step, context));
      case HAND_OVER -> withoutValues.apply(() -> upgrade.handOver(step, context));
      case OPEN -> withoutValues.apply(() -> upgrade.open(step, context));
      case DETACH -> withoutValues.apply(() -> upgrade.detach(step, context));
      case CLEAN_UP -> withoutValues.apply(() -> upgrade.cleanUp(step, context));
    };
  }
}
