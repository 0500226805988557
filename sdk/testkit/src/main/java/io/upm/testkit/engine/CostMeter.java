package io.upm.testkit.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Prints what a plugin's job costs, and fails if the job keeps more on the heap than an agent could
 * spare. A test's JVM has far more heap than the 48 MiB of an agent, so the job itself wouldn't
 * fail. It requires root, and no other test may run in the same JVM meanwhile.
 */
public final class CostMeter {
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(2);

  private final Path controlGroups;
  private final long maxHeapBytes;

  /**
   * @param maxHeapBytes how much a job may add to the reachable objects
   */
  public CostMeter(EngineBox box, long maxHeapBytes) {
    this.controlGroups = box.controlGroups();
    this.maxHeapBytes = maxHeapBytes;
  }

  /** Runs a job in this thread, and returns its result. */
  public <T> T measure(String name, Callable<T> job) throws Exception {
    long idleHeap = reachableBytes();
    var heap = new AtomicLong();
    var memory = new AtomicLong(containerBytes());
    long start = System.nanoTime();
    long threadStart = threadNanos();
    long containerStart = containerNanos();
    T result;
    try (ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor()) {
      var _ =
          sampler.scheduleWithFixedDelay(
              () -> {
                heap.accumulateAndGet(reachableBytes() - idleHeap, Math::max);
                memory.accumulateAndGet(containerBytes(), Math::max);
              },
              0,
              SAMPLE_INTERVAL.toMillis(),
              TimeUnit.MILLISECONDS);
      result = job.call();
    }
    System.out.printf(
        Locale.ROOT,
        "Cost of %s: %.1f s; plugin %.1f s of CPU, %.1f MiB of heap; container %.1f s of CPU, %d MiB%n",
        name,
        (System.nanoTime() - start) / 1e9,
        (threadNanos() - threadStart) / 1e9,
        heap.get() / 1048576.0,
        (containerNanos() - containerStart) / 1e9,
        memory.get() >> 20);
    if (heap.get() > maxHeapBytes) {
      throw new AssertionError(
          "The %s has kept %d bytes on the heap, and %d are allowed."
              .formatted(name, heap.get(), maxHeapBytes));
    }
    return result;
  }

  private static long reachableBytes() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .map(MemoryPoolMXBean::getCollectionUsage)
        .filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed)
        .sum();
  }

  private static long threadNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /** Each figure has another file in versions 1 and 2 of the control groups. */
  private long containerNanos() {
    return sum("cpuacct/cpuacct.usage", "") + 1000 * sum("cpu.stat", "usage_usec ");
  }

  /** It omits the page cache. */
  private long containerBytes() {
    return sum("memory/memory.stat", "total_(rss|shmem) ") + sum("memory.stat", "(anon|shmem) ");
  }

  private long sum(String name, String label) {
    Path file = controlGroups.resolve(name);
    try {
      return Files.notExists(file)
          ? 0
          : Files.readAllLines(file).stream()
              .filter(line -> line.matches(label + "\\d+"))
              .mapToLong(line -> Long.parseLong(line.replaceFirst(label, "")))
              .sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
