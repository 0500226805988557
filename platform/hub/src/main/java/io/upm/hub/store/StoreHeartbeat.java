package io.upm.hub.store;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ChangeFeed;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's periodic work in the store: its heartbeat, the exchange of change notices, and the
 * transactions that an outage has deferred. It also finds out whether the store is reachable.
 */
final class StoreHeartbeat {
  static final Duration TICK = Duration.ofMillis(250);

  private static final Logger LOG = LoggerFactory.getLogger(StoreHeartbeat.class);

  private record Deferred(String description, Consumer<Handle> transaction) {}

  private final StoreTransactions store;
  private final HubReplicas replicas;
  private final ChangeRelay relay;
  private final Queue<Deferred> deferred = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> replaced = new CompletableFuture<>();
  private volatile boolean readable = true;
  private volatile boolean writable = true;
  private long lastBeatNanos;

  StoreHeartbeat(StoreTransactions store, HubReplicas replicas, ChangeFeed feed) {
    this.store = store;
    this.replicas = replicas;
    this.relay = new ChangeRelay(replicas.self(), feed);
  }

  void join() {
    store.change(handle -> {
      relay.skipEarlierNotices(handle);
      replicas.beat(handle, System.nanoTime());
      replicas.observe(HubReplicas.readHeartbeats(handle), System.nanoTime());
    });
    lastBeatNanos = System.nanoTime();
  }

  void tick() {
    try {
      poll();
      if (!writable
          || System.nanoTime() - lastBeatNanos >= HubReplicas.HEARTBEAT_INTERVAL.toNanos()) {
        beat();
      }
      runDeferred();
      relay.send(store);
    } catch (ApiProblem e) {
      writable = false;
      replicas.onStoreFailure();
    } catch (RuntimeException e) {
      LOG.error("The hub's heartbeat has failed.", e);
    }
  }

  private void poll() {
    try {
      if (store.read(store::isReplaced)) {
        replaced.complete(null);
      }
      replicas.observe(store.read(HubReplicas::readHeartbeats), System.nanoTime());
      readable = true;
    } catch (ApiProblem e) {
      readable = false;
      throw e;
    }
    relay.receive(store);
  }

  private void beat() {
    store.change(handle -> {
      replicas.beat(handle, System.nanoTime());
      StoreTransactions.pruneCommits(handle);
    });
    lastBeatNanos = System.nanoTime();
    store.onRecovery();
    if (!writable) {
      LOG.info("The store is available again.");
    }
    writable = true;
  }

  void defer(String description, Consumer<Handle> transaction) {
    deferred.add(new Deferred(description, transaction));
  }

  private void runDeferred() {
    for (int remaining = deferred.size(); remaining > 0; remaining--) {
      Deferred next = deferred.element();
      try {
        store.change(next.transaction());
      } catch (ApiProblem e) {
        // One that keeps failing must not hold up the others.
        deferred.add(next);
      }
      deferred.remove();
      if (System.nanoTime() - lastBeatNanos >= HubReplicas.HEARTBEAT_INTERVAL.toNanos()) {
        return;
      }
    }
  }

  int deferredCount() {
    return deferred.size();
  }

  boolean isReadable() {
    return readable;
  }

  boolean isWritable() {
    return writable;
  }

  CompletableFuture<Void> replaced() {
    return replaced;
  }

  void leave() {
    try {
      for (Deferred next = deferred.peek(); next != null; next = deferred.peek()) {
        store.change(next.transaction());
        deferred.remove();
      }
      relay.send(store);
      store.change(replicas::leave);
    } catch (ApiProblem e) {
      deferred.forEach(lost ->
          LOG.error(
              "The hub stops while its store is unavailable. Not stored: {}", lost.description()));
    }
  }
}
