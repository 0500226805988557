package io.upm.agent.supervise;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The pending requests to restart the engine. Not thread-safe. */
final class RestartRequests {
  private final List<CompletableFuture<@Nullable Void>> waiting = new ArrayList<>();

  void add(CompletableFuture<@Nullable Void> request) {
    waiting.add(request);
  }

  boolean isPending() {
    return !waiting.isEmpty();
  }

  void completeAll() {
    waiting.forEach(request -> request.complete(null));
    waiting.clear();
  }

  void failAll(String reason) {
    waiting.forEach(request -> request.completeExceptionally(new IllegalStateException(reason)));
    waiting.clear();
  }

  /**
   * Fails the requests if the next step does not lead to a restart, so that none happens
   * unexpectedly later.
   *
   * @param blocker what is missing, if anything
   */
  void failIfUnreachable(EngineStep next, String blocker) {
    switch (next) {
      case REST, FINISH -> failAll("the instance is meant to be stopped");
      case AWAIT_DOCUMENT, AWAIT_PLUGIN, WATCH -> failAll(blocker);
      case AWAIT_RESTORE -> failAll("the instance has no data yet and awaits a restore");
      case PAUSE, CONFIGURE, INITIALIZE, START, STOP, AWAIT_STOP, KILL -> {
        // The restart is in progress.
      }
    }
  }
}
