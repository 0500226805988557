package io.upm.spi.capability;

import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import java.util.Map;
import java.util.Optional;

/**
 * A continuous archive of the engine's logs, from which a restore reaches any time. The engine's
 * lifecycle does the archiving, with the settings of its {@link io.upm.spi.action.BackupProfile}.
 * The restore action takes the target as its parameter {@code until}.
 */
public non-sealed interface LogArchiveCapability extends Capability {

  /**
   * The end of a stopped primary's log.
   *
   * @param until a restore with this target has every commit, or fails
   * @param details further values for the user
   */
  record FinalPosition(String until, Map<String, String> details) {
    public FinalPosition {
      details = Map.copyOf(details);
    }
  }

  /** Archives the last logs of a primary, after all units of its set have stopped. */
  @FunctionalInterface
  interface Finisher {
    /** Returns only once the archive has every commit of this unit. */
    FinalPosition finish(ActionContext context);
  }

  /** Returns once the running primary has archived all that it has committed so far. */
  ActionResult flush(ActionContext context);

  /** With a finisher, the hub can move a set to another cluster by a restore. */
  default Optional<Finisher> finisher() {
    return Optional.empty();
  }

  @Override
  default Kind kind() {
    return Kind.LOG_ARCHIVE;
  }
}
