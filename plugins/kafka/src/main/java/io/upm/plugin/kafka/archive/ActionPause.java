package io.upm.plugin.kafka.archive;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.time.Duration;

/** The pause of an action that polls other brokers. */
public final class ActionPause {
  private ActionPause() {}

  /** Throws if the action is cancelled. */
  public static void pause(Duration time, ActionContext context) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (context.cancelled() || Thread.currentThread().isInterrupted()) {
      throw PluginException.retryable("The action was cancelled.", null);
    }
  }
}
