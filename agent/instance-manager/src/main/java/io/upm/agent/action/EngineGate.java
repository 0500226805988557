package io.upm.agent.action;

import io.upm.spi.action.ActionDescriptor;

/** Lets an action check the engine's state and keep the engine stopped. */
public interface EngineGate {
  /**
   * Checks that the engine is in the state that an action needs. If that state is stopped, keeps it
   * stopped.
   *
   * @throws IllegalStateException if it is in another state; the message says what the user can do
   */
  void enter(ActionDescriptor.Engine needed);

  /**
   * Stops the engine gracefully if it is running, and keeps it stopped. Blocks until it has
   * stopped.
   *
   * @throws InterruptedException if the action is cancelled
   */
  void stop() throws InterruptedException;

  /** Signals the end of the action, so that the engine may start again. */
  void leave();
}
