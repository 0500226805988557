package io.upm.plugin.kit.recovery;

import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.RecoveryActions;

/**
 * The action that moves an inspected server to a later target. A target that can't be reached is
 * returned as a refusal, because the runtime repeats each failed call.
 *
 * @param restore the engine's restore action, which must continue from the {@link ReplayBase}
 */
public record ReplayForward<P extends Record>(AgentAction<P> restore) implements AgentAction<P> {
  @Override
  public ActionDescriptor<P> descriptor() {
    return new ActionDescriptor<>(
        RecoveryActions.REPLAY,
        restore.descriptor().parameters(),
        /* destructive= */ false,
        ActionDescriptor.Engine.STOPPED,
        /* cancellable= */ true);
  }

  @Override
  public String description() {
    return "Used by upm recovery: replays further logs into the temporary server.";
  }

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public void precheck(P parameters, ActionContext context) {
    if (!ReplayBase.isInspected(context.instance())) {
      throw PluginException.user(
          "This action replaces its server's data, so it runs only in the temporary set of a Recovery with spec.inspect.");
    }
  }

  @Override
  public ActionResult run(P parameters, ActionContext context) {
    precheck(parameters, context);
    try {
      return restore.run(parameters, context);
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      String message = String.valueOf(e.getMessage());
      return new ActionResult(message, RecoveryCodec.encodeRefusal(message));
    }
  }
}
