package io.upm.hub.store;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ChangeFeed;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hub's SQL database. Every method throws the {@link ApiProblem} {@code STORE_UNAVAILABLE} if
 * the database fails. Calls must not be nested, because each takes a connection of its own.
 *
 * <p>Statements must run unchanged on SQLite and MySQL 8, with several replicas of the hub: ids are
 * UUIDv7 as text, times are milliseconds, names are in lower case, and there are no upserts or JSON
 * operators. Transactions are serial across all replicas, so they must be short and do no other
 * I/O. Text is compared byte by byte.
 */
public final class HubDatabase implements AutoCloseable {
  public static final String FILE_NAME = "hub.db";

  private static final Logger LOG = LoggerFactory.getLogger(HubDatabase.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final int ATTEMPTS_PER_REMINDER = 60;

  private final StoreBackend backend;
  private final StoreTransactions store;
  private final HubSecrets secrets;
  private final HubReplicas replicas = new HubReplicas();
  private final StoreHeartbeat heartbeat;
  private final CompletableFuture<Void> migrated = new CompletableFuture<>();
  private final CompletableFuture<Boolean> closing = new CompletableFuture<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  private HubDatabase(StoreBackend backend, StoreEncryptionKey key, ChangeFeed feed) {
    this.backend = backend;
    this.store = new StoreTransactions(backend);
    this.secrets = new HubSecrets(key);
    this.heartbeat = new StoreHeartbeat(store, replicas, feed);
  }

  /**
   * Opens the store, and migrates it in the background.
   *
   * @param feed is connected with the feeds of the other replicas
   * @param reasonToStayEmpty makes the hub wait instead of using a store that has never been used
   */
  public static HubDatabase open(
      StoreSettings settings, ChangeFeed feed, Supplier<Optional<String>> reasonToStayEmpty) {
    StoreEncryptionKey key = settings.key();
    var database = new HubDatabase(settings.openBackend(), key, feed);
    Thread.ofPlatform().name("store").daemon().start(() -> database.run(reasonToStayEmpty));
    return database;
  }

  private void run(Supplier<Optional<String>> reasonToStayEmpty) {
    try {
      awaitStore(reasonToStayEmpty);
      migrated.complete(null);
      while (!closesWithin(StoreHeartbeat.TICK)) {
        heartbeat.tick();
      }
      heartbeat.leave();
    } catch (RuntimeException | LinkageError e) {
      migrated.completeExceptionally(e);
    } finally {
      store.close();
      stopped.complete(null);
    }
  }

  private void awaitStore(Supplier<Optional<String>> reasonToStayEmpty) {
    String logged = "";
    boolean hasTables = false;
    for (int attempt = 0; ; attempt++) {
      try {
        if (!hasTables) {
          backend.migrate();
        }
        hasTables = true;
        store.requireGeneration(initialize(reasonToStayEmpty));
        store.change(secrets::loadRestoredKeys);
        heartbeat.join();
        return;
      } catch (StoreBackend.NotReady | ApiProblem e) {
        String reason = String.valueOf(e.getMessage());
        if (!reason.equals(logged) || attempt % ATTEMPTS_PER_REMINDER == 0) {
          LOG.warn("The hub is waiting for its store. {}", reason);
        }
        logged = reason;
        hasTables &= e instanceof StoreBackend.NotReady;
        store.requireGeneration("");
        if (closesWithin(RETRY_INTERVAL)) {
          throw e;
        }
      }
    }
  }

  /** Returns the store's generation, and gives it one if it has never been used. */
  private String initialize(Supplier<Optional<String>> reasonToStayEmpty) {
    if (store.read(StoreTransactions::readGeneration).isEmpty()) {
      Optional<String> reason = reasonToStayEmpty.get();
      if (reason.isPresent()) {
        throw new StoreBackend.NotReady(reason.get());
      }
    }
    return store.write(handle -> {
      if (StoreTransactions.readGeneration(handle).isEmpty()) {
        StoreTransactions.writeGeneration(handle, UUID.randomUUID().toString());
      }
      return StoreTransactions.readGeneration(handle);
    });
  }

  private boolean closesWithin(Duration duration) {
    return closing
        .copy()
        .completeOnTimeout(false, duration.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  public HubReplicas replicas() {
    return replicas;
  }

  public HubSecrets secrets() {
    return secrets;
  }

  public boolean isMigrated() {
    return migrated.isDone() && !migrated.isCompletedExceptionally();
  }

  /** Waits until the store is reachable and migrated, and throws if a migration has failed. */
  public void awaitMigration() {
    try {
      migrated.join();
    } catch (CompletionException e) {
      throw new IllegalStateException(
          "The hub can't open or migrate its store: " + e.getMessage(), e);
    }
  }

  /** Completes when a restore has replaced the data. This process can't write any more then. */
  public CompletableFuture<Void> replacement() {
    return heartbeat.replaced().copy();
  }

  /** Runs queries without a transaction. */
  public <T> T read(Function<Handle, T> queries) {
    requireReachable();
    return store.read(queries);
  }

  /**
   * Runs a transaction once. If it throws, nothing was changed, unless {@link #isUnknownOutcome}.
   *
   * @throws ApiProblem with the reason {@code CONFLICT} if it violates a key
   */
  public <T> T write(Function<Handle, T> transaction) {
    requireReachable();
    return store.write(transaction);
  }

  /** Like {@link #write}, without a result. */
  public void change(Consumer<Handle> transaction) {
    requireReachable();
    store.change(transaction);
  }

  /**
   * Runs a transaction now or, if the store is down, as soon as it is back. It may run more than
   * once, so it must be idempotent.
   *
   * @param description is logged if the hub has to stop before that
   */
  public void changeEventually(String description, Consumer<Handle> transaction) {
    try {
      change(transaction);
    } catch (ApiProblem e) {
      heartbeat.defer(description, transaction);
    }
  }

  /** Returns whether the store has failed during a commit, and has stayed down since. */
  public static boolean isUnknownOutcome(ApiProblem problem) {
    return problem.equals(StoreTransactions.UNKNOWN_OUTCOME);
  }

  /** While a server is down, requests fail at once, instead of each waiting for a timeout. */
  private void requireReachable() {
    awaitMigration();
    if (closing.isDone() || (backend.isRemote() && !heartbeat.isReadable())) {
      throw store.unavailable();
    }
  }

  /** Returns values for {@code /metrics}, by the full name of the metric. */
  public Map<String, Long> gauges() {
    return Map.of(
        "upm_hub_replicas", (long) replicas.running().size(),
        "upm_hub_store_writable", isMigrated() && heartbeat.isWritable() ? 1L : 0L,
        "upm_hub_store_deferred_writes", (long) heartbeat.deferredCount());
  }

  @Override
  public void close() {
    closing.complete(true);
    stopped.join();
  }
}
