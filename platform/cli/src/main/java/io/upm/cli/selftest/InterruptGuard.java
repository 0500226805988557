package io.upm.cli.selftest;

import java.util.concurrent.CompletableFuture;

/** On SIGINT or SIGTERM, ends the steps, and keeps the process alive until this is closed. */
final class InterruptGuard implements AutoCloseable {
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  InterruptGuard(SelfTestSteps steps) {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              steps.interrupt();
              closed.join();
            }));
  }

  @Override
  public void close() {
    closed.complete(true);
  }
}
