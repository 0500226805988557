package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps an {@link Error} in an exception. JOSDK catches only exceptions, and after an error it
 * would consider the object's reconciliation to be running forever.
 */
public final class ErrorBarrier {
  private static final Logger LOG = LoggerFactory.getLogger(ErrorBarrier.class);

  /** The same exit code as {@code -XX:+ExitOnOutOfMemoryError} uses. */
  private static final int OUT_OF_MEMORY_EXIT_CODE = 3;

  private ErrorBarrier() {}

  public static <T> T wrapErrors(HasMetadata object, Supplier<T> work) {
    try {
      return work.get();
    } catch (LinkageError | StackOverflowError | AssertionError e) {
      throw new IllegalStateException(
          "reconciling %s %s/%s failed"
              .formatted(
                  object.getKind(),
                  object.getMetadata().getNamespace(),
                  object.getMetadata().getName()),
          e);
    } catch (OutOfMemoryError e) {
      halt();
      throw e;
    }
  }

  /**
   * Halts the process when one of its own threads runs out of memory. Its state is then unknown,
   * and the kubelet restarts it. Errors in plugin calls are caught before they get here.
   */
  public static void haltOnOutOfMemory() {
    Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      if (failure instanceof OutOfMemoryError) {
        halt();
      }
      if (before != null) {
        before.uncaughtException(thread, failure);
      } else {
        LOG.error("thread {} died of an uncaught exception", thread.getName(), failure);
      }
    });
  }

  /** Allocates nothing, and skips the shutdown hooks, which need memory too. */
  private static void halt() {
    Runtime.getRuntime().halt(OUT_OF_MEMORY_EXIT_CODE);
  }
}
