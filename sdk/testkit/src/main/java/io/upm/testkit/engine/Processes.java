package io.upm.testkit.engine;

/** Waits for the processes that the test kit starts on the host. */
final class Processes {
  private Processes() {}

  /**
   * Waits uninterruptibly. {@link Process#onExit} would need a thread of the common pool, whose
   * only thread on two cores may be waiting for this one.
   */
  static int awaitExit(Process process) {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return process.waitFor();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
