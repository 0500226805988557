package io.upm.agent.supervise;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Interrupts long-running work when the container terminates. */
final class Interrupts {
  private @Nullable Thread worker;
  private boolean ended;

  /** Work that may be interrupted. */
  @FunctionalInterface
  interface Work {
    void run() throws IOException;
  }

  /** Runs the task on this thread, unless the shutdown has already begun. */
  void during(Work work) throws IOException {
    synchronized (this) {
      if (ended) {
        return;
      }
      worker = Thread.currentThread();
    }
    try {
      work.run();
    } finally {
      synchronized (this) {
        worker = null;
        // Clear the interrupt, which was meant for the finished task.
        Thread.interrupted();
      }
    }
  }

  synchronized void end() {
    ended = true;
    if (worker != null) {
      worker.interrupt();
    }
  }
}
