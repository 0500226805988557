package io.upm.plugin.kit;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs file changes that must finish once they have started. An interrupt from a cancelled action
 * would stop the writing halfway, and report a failure for a change that the next start completes.
 */
public final class Uninterrupted {
  private Uninterrupted() {}

  /** The file changes to run. */
  public interface Work<T> {
    T run() throws IOException;
  }

  /**
   * Runs the work on a separate thread that is never interrupted, and waits for it. Its exception
   * is rethrown here, and the caller's interrupt status is preserved.
   *
   * @param name the name of the thread
   */
  public static <T> T run(String name, Work<T> work) throws IOException {
    var task = new FutureTask<T>(work::run);
    Thread.ofVirtual().name(name).start(task);
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return task.get();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case null, default -> throw new IOException(e.getMessage(), e);
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
