package io.upm.host.plugin;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A handle to a plugin object that outlives a call. All access goes through the plugin's gate. The
 * object is released when the plugin is unloaded, even if the handle is still referenced.
 */
public final class PluginObject<T> implements AutoCloseable {
  private final LoadedPlugin plugin;
  private final AtomicReference<@Nullable T> object;

  PluginObject(LoadedPlugin plugin, T object) {
    this.plugin = plugin;
    this.object = new AtomicReference<>(object);
  }

  /**
   * Calls the object, as {@link LoadedPlugin#call} calls the plugin.
   *
   * @throws PluginDrainedException also if the object was released
   */
  public <R> R call(String operation, Function<? super T, R> use) {
    return plugin.counted(
        operation,
        () -> {
          T current = object.get();
          if (current == null) {
            throw new PluginDrainedException(plugin.key(), operation);
          }
          return use.apply(current);
        });
  }

  /** Like {@link #call}, without a result. */
  public void run(String operation, Consumer<? super T> use) {
    call(
        operation,
        current -> {
          use.accept(current);
          return true;
        });
  }

  /** Returns whether this handle has not released the object yet. */
  public boolean isOpen() {
    return object.get() != null;
  }

  /**
   * Releases the object, and closes it if it is closeable. A failure is logged. May be called
   * repeatedly.
   */
  @Override
  public void close() {
    plugin.release(this);
    T last = object.getAndSet(null);
    if (last instanceof AutoCloseable closeable) {
      plugin.closeObject("close", closeable);
    }
  }
}
