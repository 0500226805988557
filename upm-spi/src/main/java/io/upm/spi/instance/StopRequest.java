package io.upm.spi.instance;

import java.time.Duration;
import java.util.Objects;

/**
 * The signal and the grace period for stopping an engine. Nothing is killed before the grace period
 * is over.
 *
 * @param signal such as {@code TERM}
 * @param patience the grace period: how long the engine may take to exit
 */
public record StopRequest(Signal signal, Duration patience) {
  /** The signals that stop an engine. */
  public enum Signal {
    TERM,
    INT,
    QUIT,

    /**
     * Kills the engine at once. Use it if a clean shutdown would acknowledge writes that it must
     * not.
     */
    KILL
  }

  public StopRequest {
    Objects.requireNonNull(signal, "signal");
    Objects.requireNonNull(patience, "patience");
  }
}
