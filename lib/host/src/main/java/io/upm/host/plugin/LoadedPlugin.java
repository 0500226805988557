package io.upm.host.plugin;

import io.upm.host.archive.PluginKey;
import io.upm.host.codec.DetachedThrowable;
import io.upm.host.codec.RecordCodec;
import io.upm.spi.EnginePlugin;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineDescriptor;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.pf4j.PluginManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handle through which all calls to a plugin go. Every call is counted, runs with the plugin's
 * class loader as the context loader, and throws only {@link PluginException} or {@link
 * PluginFault}.
 *
 * <p>Thread-safe. If the host applies {@link Containment}, plugin code runs on dedicated threads
 * and callers wait with a timeout. Otherwise, call from virtual threads, so that thread locals of
 * the plugin's libraries end with the thread. No object or class of the plugin may be kept outside
 * this handle. Use {@link #hold} for objects that outlive a call.
 */
public final class LoadedPlugin {
  private static final Logger LOG = LoggerFactory.getLogger(LoadedPlugin.class);

  private final PluginKey key;
  private final EngineDescriptor descriptor;
  private final LoaderReference loader;
  private final Consumer<LoadedPlugin> onUnload;
  private final @Nullable PluginExecutor executor;
  private final CallGate gate = new CallGate();
  private final Map<String, Integer> faults = new ConcurrentHashMap<>();
  private final Set<PluginObject<?>> held = ConcurrentHashMap.newKeySet();
  private final ReentrantLock lifecycle = new ReentrantLock();
  private volatile @Nullable Contents contents;
  private volatile PluginPhase phase = PluginPhase.ACTIVE;
  private final Set<RunningCall> calls = ConcurrentHashMap.newKeySet();
  private volatile BiConsumer<String, RuntimeException> onFault = (_, _) -> {};

  /** A call in flight, which began at this {@link System#nanoTime}. */
  public record RunningCall(String operation, Thread thread, long beganNanos) {}

  /**
   * The references that are released at unload. The codec is created lazily, so that an agent that
   * converts no records does not load its classes.
   */
  static final class Contents {
    private final PluginManager manager;
    private final EnginePlugin plugin;
    private @Nullable RecordCodec codec;

    Contents(PluginManager manager, EnginePlugin plugin) {
      this.manager = manager;
      this.plugin = plugin;
    }

    PluginManager manager() {
      return manager;
    }

    EnginePlugin plugin() {
      return plugin;
    }

    synchronized RecordCodec codec() {
      RecordCodec existing = codec;
      if (existing == null) {
        existing = new RecordCodec(plugin.getClass().getClassLoader());
        codec = existing;
      }
      return existing;
    }
  }

  LoadedPlugin(
      PluginKey key,
      EngineDescriptor descriptor,
      Contents contents,
      @Nullable PluginExecutor executor,
      Consumer<LoadedPlugin> onUnload) {
    this.key = key;
    this.executor = executor;
    this.descriptor = descriptor;
    this.contents = contents;
    this.loader = new LoaderReference(contents.plugin().getClass().getClassLoader());
    this.onUnload = onUnload;
  }

  public PluginKey key() {
    return key;
  }

  /** Returns the descriptor that was read at load time. It stays valid after unload. */
  public EngineDescriptor descriptor() {
    return descriptor;
  }

  public PluginPhase phase() {
    return phase;
  }

  /** Returns the number of calls in flight. */
  public int inFlight() {
    return gate.inFlight();
  }

  /** Returns the names of the operations in flight. */
  public List<String> running() {
    return gate.running();
  }

  /** Returns the calls that have been in flight for longer than the limit. */
  public List<RunningCall> runningLongerThan(Duration limit) {
    long now = System.nanoTime();
    return calls.stream().filter(call -> now - call.beganNanos() > limit.toNanos()).toList();
  }

  /**
   * Sets a listener that gets the operation and the exception of each fault, on the failing call's
   * thread.
   */
  public void onFault(BiConsumer<String, RuntimeException> listener) {
    onFault = listener;
  }

  /**
   * Returns the highest number of consecutive faults of any operation. A call that returns, or
   * throws a {@link PluginException} that is not INTERNAL, resets the count of its operation.
   */
  public int faults() {
    return faults.values().stream().mapToInt(Integer::intValue).max().orElse(0);
  }

  /** Returns the number of consecutive faults of one operation. */
  public int faults(String operation) {
    return faults.getOrDefault(operation, 0);
  }

  /**
   * Returns the codec between the plugin's records and JSON.
   *
   * @throws PluginDrainedException once the plugin is unloaded
   */
  public RecordCodec codec() {
    return contents("codec").codec();
  }

  /**
   * Calls the plugin.
   *
   * @param operation name of the call in messages and counters, such as {@code decide}
   * @throws PluginDrainedException if the plugin accepts no new calls
   * @throws PluginException if the plugin throws it
   * @throws PluginFault if the plugin throws anything else
   */
  public <T> T call(String operation, PluginCall<T> call) {
    return counted(operation, () -> call.on(contents(operation).plugin()));
  }

  /** Like {@link #call}, without a result. */
  public void run(String operation, PluginAction action) {
    call(
        operation,
        plugin -> {
          action.on(plugin);
          return true;
        });
  }

  /**
   * Creates a plugin object that outlives a call, such as a topology manager. At unload it is
   * released, and closed if it is closeable.
   */
  public <T> PluginObject<T> hold(String operation, Function<EnginePlugin, T> factory) {
    return call(
        operation,
        plugin -> {
          var object = new PluginObject<>(this, factory.apply(plugin));
          held.add(object);
          return object;
        });
  }

  /**
   * Runs, on another thread, code that the plugin passed to the host during a call. It is counted
   * and contained like a separate call. It is also admitted during a drain, as long as a call is in
   * flight.
   */
  public <T> T callback(String operation, Callable<T> code) {
    Supplier<T> work = () -> runThroughGate(operation, CallGate.Entry.NESTED, code);
    PluginExecutor pluginExecutor = executor;
    return pluginExecutor == null ? work.get() : pluginExecutor.runAsPlugin(work);
  }

  /**
   * Runs work that calls this plugin on one of the plugin's threads, with a timeout.
   *
   * @throws StuckCallException if it times out; it has been interrupted then
   * @throws IllegalStateException if the host applies no containment
   */
  public <T> T within(String operation, Duration limit, Supplier<T> work)
      throws InterruptedException {
    PluginExecutor pluginExecutor = executor;
    if (pluginExecutor == null) {
      throw new IllegalStateException("this host has no threads for plugins");
    }
    try {
      return pluginExecutor.within(operation, limit, work);
    } catch (StuckCallException e) {
      recordOutcome(operation, true);
      throw e;
    }
  }

  /**
   * Describes the misbehavior that the host has detected: stuck calls or excessive logging. The
   * text is stable while the cause lasts.
   */
  public Optional<String> misbehavior() {
    PluginExecutor pluginExecutor = executor;
    return pluginExecutor == null ? Optional.empty() : pluginExecutor.misbehavior();
  }

  /**
   * Rejects new calls and waits for those in flight. May be called repeatedly.
   *
   * @return whether none is left
   */
  public boolean drain(Duration limit) throws InterruptedException {
    lifecycle.lock();
    try {
      gate.close();
      if (phase == PluginPhase.ACTIVE) {
        phase = PluginPhase.DRAINING;
      }
    } finally {
      lifecycle.unlock();
    }
    return gate.awaitEmpty(limit);
  }

  /**
   * Releases the plugin and closes its class loader. New calls are rejected even if this fails.
   *
   * @throws IllegalStateException if calls are in flight; drain first
   */
  public void unload() {
    lifecycle.lock();
    try {
      gate.close();
      Contents last = contents;
      if (last == null) {
        return;
      }
      phase = PluginPhase.DRAINING;
      if (gate.inFlight() > 0) {
        throw new IllegalStateException(
            "plugin %s is still busy with %s".formatted(key, gate.running()));
      }
      held.forEach(PluginObject::close);
      contents = null;
      ResourceBundle.clearCache(last.plugin().getClass().getClassLoader());
      last.manager().unloadPlugin(key.id());
      phase = PluginPhase.UNLOADED;
    } finally {
      lifecycle.unlock();
    }
    onUnload.accept(this);
  }

  /**
   * Runs garbage collections until the unloaded plugin's class loader is collected or the limit
   * expires, and returns whether it was. The phase becomes RECLAIMED or LEAKED. May be called
   * repeatedly.
   *
   * @throws IllegalStateException if the plugin was not unloaded
   */
  public boolean reclaimed(Duration limit) throws InterruptedException {
    if (contents != null) {
      throw new IllegalStateException("plugin %s is not unloaded".formatted(key));
    }
    boolean collected = loader.awaitCollected(limit);
    phase = collected ? PluginPhase.RECLAIMED : PluginPhase.LEAKED;
    return collected;
  }

  /** Returns a weak reference to the plugin's class loader, for leak analysis. */
  public WeakReference<ClassLoader> loaderReference() {
    return loader.weak();
  }

  <T> T counted(String operation, Callable<T> code) {
    return runOnPluginThread(operation, () -> runThroughGate(operation, CallGate.Entry.NEW, code));
  }

  /** Closes a plugin object, even after the gate is closed. A failure is logged. */
  void closeObject(String operation, AutoCloseable object) {
    try {
      runOnPluginThread(
          operation,
          () ->
              runThroughGate(
                  operation,
                  CallGate.Entry.CLEANUP,
                  () -> {
                    object.close();
                    return true;
                  }));
    } catch (PluginException | PluginFault e) {
      LOG.warn("{} of an object of plugin {} failed", operation, key, e);
    }
  }

  void release(PluginObject<?> object) {
    held.remove(object);
  }

  /** Runs the work on one of the plugin's threads, unless the current thread is one. */
  private <T> T runOnPluginThread(String operation, Supplier<T> work) {
    PluginExecutor pluginExecutor = executor;
    if (pluginExecutor == null || pluginExecutor.isCurrent()) {
      return work.get();
    }
    try {
      return pluginExecutor.call(operation, work);
    } catch (StuckCallException e) {
      recordOutcome(operation, true);
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PluginFault(key, operation, e);
    }
  }

  private <T> T runThroughGate(String operation, CallGate.Entry entry, Callable<T> code) {
    if (!gate.enter(operation, entry)) {
      throw new PluginDrainedException(key, operation);
    }
    var call = new RunningCall(operation, Thread.currentThread(), System.nanoTime());
    calls.add(call);
    try {
      return runWithPluginLoader(operation, code);
    } catch (PluginException | PluginFault e) {
      // An interrupted call was cancelled, whatever the plugin has made of that.
      if (faults(operation) > 0 && !call.thread().isInterrupted()) {
        onFault.accept(operation, e);
      }
      throw e;
    } finally {
      calls.remove(call);
      gate.leave(operation);
    }
  }

  private <T> T runWithPluginLoader(String operation, Callable<T> code) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try {
      thread.setContextClassLoader(loader.get());
      T result = code.call();
      faults.remove(operation);
      return result;
    } catch (PluginException e) {
      recordOutcome(operation, e.kind() == PluginException.Kind.INTERNAL);
      throw DetachedThrowable.copyOf(e);
    } catch (PluginDrainedException | PluginFault e) {
      // A nested call threw this, and has counted it already.
      throw e;
    } catch (InterruptedException e) {
      thread.interrupt();
      throw new PluginFault(key, operation, e);
    } catch (Throwable e) {
      // This includes stack overflows and out-of-memory errors. The call's memory is free again by
      // now.
      recordOutcome(operation, true);
      throw new PluginFault(key, operation, e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private void recordOutcome(String operation, boolean fault) {
    if (fault) {
      faults.merge(operation, 1, Integer::sum);
    } else {
      faults.remove(operation);
    }
  }

  private Contents contents(String operation) {
    Contents current = contents;
    if (current == null) {
      throw new PluginDrainedException(key, operation);
    }
    return current;
  }
}
