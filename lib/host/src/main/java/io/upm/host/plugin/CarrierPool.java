package io.upm.host.plugin;

import io.upm.host.archive.PluginKey;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The carrier threads of a plugin's virtual threads. A carrier that keeps using CPU during a slow
 * call is permanently given the lowest priority, so that it only gets spare CPU time.
 */
final class CarrierPool {
  private static final Logger LOG = LoggerFactory.getLogger(CarrierPool.class);

  /** More than one, so that a call that is stuck in a native frame does not block the next. */
  private static final int CARRIER_COUNT = 2;

  /** Idle carriers exit, so the pool does not need to be closed. */
  private static final int IDLE_SECONDS = 5;

  private static final int LOWEST_PRIORITY = 19;
  private static final long MIN_SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final double BUSY_CPU_SHARE = 0.3;

  private final PluginKey key;
  private final Set<Carrier> carriers = ConcurrentHashMap.newKeySet();
  private final ForkJoinPool pool;

  CarrierPool(PluginKey key) {
    this.key = key;
    this.pool =
        new ForkJoinPool(
            CARRIER_COUNT,
            Carrier::new,
            null,
            true,
            0,
            CARRIER_COUNT,
            1,
            null,
            IDLE_SECONDS,
            TimeUnit.SECONDS);
  }

  ForkJoinPool pool() {
    return pool;
  }

  /**
   * Measures the CPU time used since the last sample. Must be called at least twice during a slow
   * call.
   */
  void sampleCpu() {
    carriers.forEach(Carrier::sampleCpu);
  }

  private final class Carrier extends ForkJoinWorkerThread {
    private volatile String nativeId = "";
    private long lastSampleNanos;
    private long lastCpuNanos = -1;
    private boolean lowered;

    Carrier(ForkJoinPool pool) {
      super(null, pool, true);
      setName("plugin-" + key.id());
    }

    @Override
    protected void onStart() {
      nativeId = Native.nativeThreadId();
      carriers.add(this);
    }

    @Override
    protected void onTermination(Throwable failure) {
      carriers.remove(this);
    }

    synchronized void sampleCpu() {
      long now = System.nanoTime();
      if (lowered || now - lastSampleNanos < MIN_SAMPLE_NANOS) {
        return;
      }
      long cpu = Native.THREADS.getThreadCpuTime(threadId());
      if (lastCpuNanos >= 0
          && cpu - lastCpuNanos > BUSY_CPU_SHARE * (now - lastSampleNanos)
          && !nativeId.isEmpty()) {
        lowered = Native.lowerPriority(nativeId);
        LOG.warn(
            "plugin {} keeps using CPU without finishing; its thread now has the lowest"
                + " priority",
            key);
      }
      lastSampleNanos = now;
      lastCpuNanos = cpu;
    }
  }

  /** Operations that Java has no API for. This class is loaded when a plugin is first slow. */
  private static final class Native {
    static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** Returns the kernel's id of this thread, or an empty string if it is unavailable. */
    static String nativeThreadId() {
      try {
        return String.valueOf(Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName());
      } catch (IOException | UnsupportedOperationException e) {
        return "";
      }
    }

    /**
     * On Linux, setpriority applies to a single thread, although POSIX specifies it for processes.
     */
    static boolean lowerPriority(String nativeId) {
      try {
        Linker linker = Linker.nativeLinker();
        MethodHandle setPriority =
            linker.downcallHandle(
                linker.defaultLookup().find("setpriority").orElseThrow(),
                FunctionDescriptor.of(
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT));
        return (int) setPriority.invokeExact(0, Integer.parseInt(nativeId), LOWEST_PRIORITY) == 0;
      } catch (Throwable e) {
        LOG.warn("cannot lower the priority of a thread here: {}", e.toString());
        return true;
      }
    }
  }
}
