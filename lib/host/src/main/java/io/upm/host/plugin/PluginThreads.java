package io.upm.host.plugin;

import io.upm.host.archive.PluginKey;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Creates virtual threads for one plugin's code, on dedicated carrier threads. Java does not
 * preempt virtual threads, so on shared carriers a few endless loops would stop all other work.
 *
 * <p>Virtual threads that these threads start use the same carriers. The API for choosing carriers
 * is not public and needs {@code --add-opens java.base/java.lang=ALL-UNNAMED}. Without that, the
 * threads use the common carriers.
 */
final class PluginThreads {
  private static final @Nullable Constructor<?> BUILDER = builder();

  private final CarrierPool carriers;
  private final Thread.Builder.OfVirtual threads;

  PluginThreads(PluginKey key) {
    carriers = new CarrierPool(key);
    threads = builderFor(carriers);
  }

  /** Returns whether plugins get their own carrier threads in this JVM. */
  static boolean hasDedicatedCarriers() {
    return BUILDER != null;
  }

  Thread unstarted(String name, Runnable work) {
    synchronized (threads) {
      return threads.name(name).unstarted(work);
    }
  }

  /** Must be called at least twice during a slow call. */
  void sampleCpu() {
    carriers.sampleCpu();
  }

  private static Thread.Builder.OfVirtual builderFor(CarrierPool carriers) {
    Constructor<?> builder = BUILDER;
    if (builder == null) {
      return Thread.ofVirtual().inheritInheritableThreadLocals(false);
    }
    try {
      return ((Thread.Builder.OfVirtual) builder.newInstance(carriers.pool()))
          .inheritInheritableThreadLocals(false);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static @Nullable Constructor<?> builder() {
    try {
      Constructor<?> constructor =
          Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
              .getDeclaredConstructor(Executor.class);
      constructor.setAccessible(true);
      return constructor;
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      return null;
    }
  }
}
