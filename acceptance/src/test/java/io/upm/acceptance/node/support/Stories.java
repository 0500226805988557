package io.upm.acceptance.node.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.function.Executable;

/** Runs independent parts of a test concurrently, because they mostly wait. */
public final class Stories {
  private Stories() {}

  /** Runs all parts to completion, and reports every failure. */
  public static void atOnce(Runnable... stories) {
    try (var threads = Executors.newCachedThreadPool()) {
      Assertions.assertAll(
          Stream.of(stories)
              .map(story -> CompletableFuture.runAsync(story, threads))
              .<Executable>map(running -> running::join)
              .toList());
    }
  }
}
