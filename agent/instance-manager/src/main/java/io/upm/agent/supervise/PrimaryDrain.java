package io.upm.agent.supervise;

import io.upm.spi.instance.Health;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Decides how long a primary keeps serving after its Pod has been deleted. Has no side effects.
 *
 * <p>The deletion changes the endpoints of the Services, and kube-proxy applies at most one change
 * in a second. If the primary stopped at once, its successor would get no clients for that second.
 */
public final class PrimaryDrain {
  private static final Duration KUBE_PROXY_INTERVAL = Duration.ofSeconds(1);
  private static final Set<String> ROLES = Set.of("primary", "source");

  /** With a smaller budget, the engine needs all of it to stop cleanly. */
  private static final Duration MIN_STOP_BUDGET = Duration.ofSeconds(10);

  private PrimaryDrain() {}

  /**
   * @param units the number of units in its set
   */
  public static Duration of(Optional<Health> health, int units, Duration stopBudget) {
    boolean isPrimary = health.filter(one -> one.ready() && ROLES.contains(one.role())).isPresent();
    return isPrimary && units > 1 && stopBudget.compareTo(MIN_STOP_BUDGET) >= 0
        ? KUBE_PROXY_INTERVAL
        : Duration.ZERO;
  }
}
