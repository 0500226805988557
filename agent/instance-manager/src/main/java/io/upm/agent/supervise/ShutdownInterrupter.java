package io.upm.agent.supervise;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Interrupts long-running work when the container terminates. */
final class ShutdownInterrupter {
  private @Nullable Thread worker;
  private boolean shuttingDown;

  /** Work that may be interrupted. */
  @FunctionalInterface
  interface Task {
    void run() throws IOException;
  }

  /** Runs the task on this thread, unless the shutdown has already begun. */
  void runInterruptibly(Task task) throws IOException {
    synchronized (this) {
      if (shuttingDown) {
        return;
      }
      worker = Thread.currentThread();
    }
    try {
      task.run();
    } finally {
      synchronized (this) {
        worker = null;
        // Clear the interrupt, which was meant for the finished task.
        Thread.interrupted();
      }
    }
  }

  synchronized void shutDown() {
    shuttingDown = true;
    if (worker != null) {
      worker.interrupt();
    }
  }
}
