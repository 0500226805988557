package io.upm.agent.supervise;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The pending requests to restart the engine. Not thread-safe. */
final class Restarts {
  private final List<CompletableFuture<@Nullable Void>> waiting = new ArrayList<>();

  void add(CompletableFuture<@Nullable Void> one) {
    waiting.add(one);
  }

  boolean asked() {
    return !waiting.isEmpty();
  }

  void done() {
    waiting.forEach(one -> one.complete(null));
    waiting.clear();
  }

  void fail(String reason) {
    waiting.forEach(one -> one.completeExceptionally(new IllegalStateException(reason)));
    waiting.clear();
  }

  /**
   * Fails the requests if the next step does not lead to a restart, so that none happens
   * unexpectedly later.
   *
   * @param blocker what is missing, if anything
   */
  void failUnlessLedTo(EngineStep next, String lacking) {
    switch (next) {
      case REST, FINISH -> fail("the instance is meant to be stopped");
      case AWAIT_DOCUMENT, AWAIT_PLUGIN, WATCH -> fail(lacking);
      case AWAIT_RESTORE -> fail("the instance has no data yet and awaits a restore");
      case PAUSE, CONFIGURE, INITIALIZE, START, STOP, AWAIT_STOP, KILL -> {
        // The restart is in progress.
      }
    }
  }
}
