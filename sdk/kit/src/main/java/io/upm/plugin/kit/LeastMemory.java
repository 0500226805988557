package io.upm.plugin.kit;

import io.upm.spi.Problem;
import io.upm.spi.engine.Limits;
import java.util.Optional;

/** Checks the minimum memory that an engine and its agent need. */
public final class LeastMemory {
  private LeastMemory() {}

  /**
   * Returns a problem if the memory limit is below the minimum. No limit is fine, and CPU is not
   * checked, because a low CPU limit only slows the engine.
   */
  public static Optional<Problem> check(Limits limits, Limits minimum) {
    return limits.covers(new Limits(minimum.memoryBytes(), 0))
        ? Optional.empty()
        : Optional.of(
            new Problem(
                "spec.resources.limits.memory",
                limits.memoryMiB() + "Mi",
                "at least %d MiB".formatted(minimum.memoryMiB())));
  }
}
