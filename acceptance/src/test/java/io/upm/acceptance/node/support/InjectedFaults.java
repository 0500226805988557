package io.upm.acceptance.node.support;

import io.upm.spi.Problem;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.TopologyReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * The bugs that {@link PluginZip#injectFault} puts into a plugin. Each method gets a correct
 * result, and returns what the plugin returns instead.
 */
public final class InjectedFaults {
  public static final String MESSAGE = "an injected fault";

  private static final long FIRST_CALL_NANOS = System.nanoTime();

  private InjectedFaults() {}

  public static Object throwing(Object result) {
    throw new NumberFormatException(MESSAGE);
  }

  public static Object throwingLater(Object result) {
    return isLater() ? throwing(result) : result;
  }

  public static Object nothing(Object result) {
    return null;
  }

  public static Object empty(Object optional) {
    return Optional.empty();
  }

  /** It ignores interrupts. */
  public static Object hanging(Object result) {
    new Semaphore(0).acquireUninterruptibly();
    return result;
  }

  public static Object down(Object health) {
    return Health.down(MESSAGE);
  }

  public static Object downLater(Object health) {
    return isLater() ? down(health) : health;
  }

  public static Object wrongCommand(Object process) {
    return new ProcessSpec(List.of("false"), Map.of(), Path.of("/"));
  }

  public static Object problem(Object problems) {
    return List.of(new Problem("spec", "", MESSAGE));
  }

  public static Object noRoutes(Object report) {
    return new TopologyReport(List.of(), /* ready= */ true, MESSAGE);
  }

  public static Object forgettingThePrimary(Object decision) {
    return new Decision.Remember(Memory.EMPTY, MESSAGE);
  }

  /** By then, the unit has passed its verification. */
  private static boolean isLater() {
    return System.nanoTime() - FIRST_CALL_NANOS > Duration.ofSeconds(20).toNanos();
  }
}
