package io.upm.spi.capability;

import io.upm.spi.action.ActionContext;
import java.util.Optional;

/**
 * The tables of {@code upm top}, which {@link io.upm.spi.instance.EngineLifecycle#activity} reads,
 * and what users can do to a session there.
 *
 * @param cancel cancels a session's statement, and leaves it connected
 * @param terminate disconnects a session
 */
public record ActivityCapability(Optional<Signal> cancel, Optional<Signal> terminate)
    implements Capability {

  /** Interrupts a session. It runs beside other actions, because the session may block those. */
  @FunctionalInterface
  public interface Signal {
    /** Returns false if there is no such session, or if it must not be interrupted. */
    boolean send(TargetSession session, ActionContext context);
  }

  /** Returns the capability of an engine whose sessions users can only watch. */
  public static ActivityCapability readOnly() {
    return new ActivityCapability(Optional.empty(), Optional.empty());
  }

  /** Returns a copy with which users can cancel a statement. */
  public ActivityCapability withCancel(Signal signal) {
    return new ActivityCapability(Optional.of(signal), terminate);
  }

  /** Returns a copy with which users can end a session. */
  public ActivityCapability withTerminate(Signal signal) {
    return new ActivityCapability(cancel, Optional.of(signal));
  }

  @Override
  public Kind kind() {
    return Kind.ACTIVITY;
  }
}
