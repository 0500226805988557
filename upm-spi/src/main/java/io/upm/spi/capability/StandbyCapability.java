package io.upm.spi.capability;

import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;

/**
 * A standby of a set in another cluster. It needs a {@link LogArchiveCapability}. The engine's
 * lifecycle follows the source, as {@link io.upm.spi.topology.StandbyProtocol} describes. The kit's
 * {@code StandbyAgent} and {@code StandbySteps} implement both parts.
 */
public non-sealed interface StandbyCapability extends Capability {

  /** Returns the state that {@link #demote} needs. With STOPPED, the agent stops the engine. */
  ActionDescriptor.Engine stateForDemotion();

  /** Refuses a demotion that would fail. It is called before the engine is stopped for one. */
  void checkDemotion(ActionContext context);

  /**
   * Stops a primary's writes, and archives all of them. It doesn't hand over: the runtime does
   * that, or else lets the topology make a server writable again.
   *
   * @return the final position of its log
   */
  String demote(ActionContext context);

  /** Refuses a reseeding that would fail. It is called before the engine is stopped for one. */
  void checkReseeding(ActionContext context);

  /** Replaces a stopped unit's data with the source's newest backup, and keeps the old data. */
  ActionResult reseed(ActionContext context);

  @Override
  default Kind kind() {
    return Kind.STANDBY;
  }
}
