package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.host.archive.PluginArchive;
import io.upm.host.plugin.Containment;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginHost;
import io.upm.spi.EnginePlugin;
import io.upm.testkit.leak.HeapRetention;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * A leak test that repeatedly loads a packaged plugin as the runtime does, uses it and unloads it.
 * It runs 40 rounds, or as many as the system property {@value #ROUNDS} says. If the plugin stays
 * in memory, the failure names the thread or static field that refers to it.
 */
public final class Reloads {
  /** The system property with the number of rounds. A certification needs 1,000. */
  public static final String ROUNDS = "upm.reloads";

  private static final int DEFAULT_ROUNDS = 40;
  private static final int MEASUREMENTS = 10;

  /** The first rounds also load classes that are loaded only once. */
  private static final int WARM_UP_ROUNDS = 12;

  private static final long MAX_METASPACE_GROWTH_KIB = 10 << 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private Reloads() {}

  /** The JVM resources that a leak would use up. */
  record Footprint(int threads, long classes, long metaspaceKiB) {
    static Footprint now() {
      return new Footprint(
          ManagementFactory.getThreadMXBean().getThreadCount(),
          ManagementFactory.getClassLoadingMXBean().getLoadedClassCount(),
          ManagementFactory.getMemoryPoolMXBeans().stream()
                  .filter(pool -> pool.getName().equals("Metaspace"))
                  .map(MemoryPoolMXBean::getUsage)
                  .mapToLong(MemoryUsage::getUsed)
                  .sum()
              >> 10);
    }
  }

  /**
   * Asserts that nothing leaks, and prints the measurements.
   *
   * @param work an empty directory
   * @param use what to do with the plugin in each round, on a virtual thread
   */
  public static void leaveNothing(PluginArchive archive, Path work, Consumer<LoadedPlugin> use)
      throws InterruptedException {
    int rounds = Integer.getInteger(ROUNDS, DEFAULT_ROUNDS);
    if (rounds < 2 * WARM_UP_ROUNDS) {
      throw new IllegalArgumentException(
          "%s is %d, but at least %d rounds are needed to detect a leak"
              .formatted(ROUNDS, rounds, 2 * WARM_UP_ROUNDS));
    }
    int step = rounds / MEASUREMENTS;
    var footprints = new ArrayList<Footprint>();
    try (var host =
        new PluginHost(work, EnginePlugin.SPI_VERSION, Optional.of(Containment.SHARED))) {
      for (int round = 1; round <= rounds; round++) {
        LoadedPlugin plugin = host.load(archive);
        inVirtualThread(() -> use.accept(plugin));
        assertThat(plugin.drain(TIMEOUT)).as("calls have ended").isTrue();
        plugin.unload();
        assertReclaimed(plugin, TIMEOUT, work, round);
        if (round % step == 0) {
          footprints.add(Footprint.now());
        }
      }
    }
    System.out.printf(
        "%s after each %d of %d rounds: %s%n", archive.key(), step, rounds, footprints);
    Footprint first = footprints.get(Math.ceilDiv(WARM_UP_ROUNDS, step) - 1);
    check(first, footprints.getLast(), rounds);
  }

  /** Fails with what refers to the plugin's class loader, as found in a heap dump of this JVM. */
  static void assertReclaimed(LoadedPlugin plugin, Duration timeout, Path work, int round)
      throws InterruptedException {
    if (plugin.reclaimed(timeout)) {
      return;
    }
    String leak = "Plugin %s is still in memory after round %d.".formatted(plugin.key(), round);
    try {
      String holder = HeapRetention.explain(plugin.loaderReference(), work).orElse("(not found)");
      throw new AssertionError(leak + " It is held by: " + holder);
    } catch (IOException e) {
      throw new AssertionError(leak + " The heap could not be dumped to find the cause.", e);
    }
  }

  private static void check(Footprint first, Footprint last, int rounds) {
    assertThat(last.threads()).as("threads").isLessThanOrEqualTo(first.threads() + 2);
    assertThat(last.metaspaceKiB() - first.metaspaceKiB())
        .as("growth of the metaspace in KiB")
        .isLessThan(MAX_METASPACE_GROWTH_KIB);
    // The JVM generates a bounded number of classes for reflection and lambdas. The more a plugin
    // does, the longer that lasts: for MySQL's, 7 per round in the first 20 rounds, and 2 per round
    // in the tenth 20. A plugin that leaks its own classes adds hundreds per round.
    assertThat(last.classes()).as("classes").isLessThan(first.classes() + 6L * rounds);
  }

  private static void inVirtualThread(Runnable task) throws InterruptedException {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      threads.submit(task).get();
    } catch (ExecutionException e) {
      throw new AssertionError("the plugin could not be used", e.getCause());
    }
  }
}
