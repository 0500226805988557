package io.upm.hub.tickets;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.StoreKeys;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the outbox. A replica leases a webhook for one attempt at its oldest event, and removes
 * the event only after the receiver has accepted it. So each webhook gets its events in order and
 * at least once, and a slow one delays no other.
 */
final class WebhookDispatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WebhookDispatcher.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Much longer than an attempt can take. */
  private static final Duration LEASE = Duration.ofSeconds(30);

  private static final Duration MAX_BACK_OFF = Duration.ofMinutes(5);
  private static final Duration MAX_AGE = Duration.ofHours(24);

  private final HubDatabase database;
  private final ChangeFeed feed;
  private final InstantSource clock;
  private final WebhookSender sender;
  private final Set<String> busy = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  WebhookDispatcher(
      HubDatabase database, ChangeFeed feed, InstantSource clock, WebhookSender sender) {
    this.database = database;
    this.feed = feed;
    this.clock = clock;
    this.sender = sender;
  }

  void start() {
    threads.execute(() -> {
      try {
        while (!threads.isShutdown()) {
          logFailureOf(this::startDeliveries);
          Thread.sleep(POLL_INTERVAL);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private void startDeliveries() {
    for (String name : database.read(handle -> WebhookTable.due(handle, clock.instant()))) {
      if (busy.add(name)) {
        threads.execute(() -> {
          logFailureOf(() -> deliverPending(name));
          busy.remove(name);
        });
      }
    }
  }

  /**
   * Delivers a webhook's events until one fails, none is left, or another replica has the lease.
   */
  void deliverPending(String name) {
    boolean delivered = true;
    while (delivered && !threads.isShutdown()) {
      delivered = deliverOldest(name);
    }
  }

  private boolean deliverOldest(String name) {
    String lease = StoreKeys.newId(clock.instant());
    if (!database.write(
        handle -> WebhookTable.claim(handle, name, lease, clock.instant(), LEASE))) {
      return false;
    }
    Optional<WebhookTable.Webhook> webhook =
        database.read(handle -> WebhookTable.find(handle, name));
    Optional<WebhookTable.Queued> queued =
        database.read(handle -> WebhookTable.oldest(handle, name));
    if (webhook.isEmpty() || queued.isEmpty()) {
      database.change(handle -> WebhookTable.release(handle, name, lease));
      return false;
    }
    WebhookTable.Delivery delivery = sender.send(webhook.get(), queued.get().event());
    database.change(handle -> {
      if (WebhookTable.release(handle, name, lease)) {
        recordAttempt(handle, webhook.get(), queued.get(), delivery);
      }
    });
    feed.publishStoreChange(TicketFeatures.APPROVALS_KEY);
    return delivery.succeeded();
  }

  private void recordAttempt(
      Handle handle,
      WebhookTable.Webhook webhook,
      WebhookTable.Queued queued,
      WebhookTable.Delivery delivery) {
    String name = webhook.name();
    Instant now = clock.instant();
    WebhookTable.setLastDelivery(handle, name, delivery);
    if (delivery.succeeded()) {
      WebhookTable.removeUpTo(handle, name, queued.sequence());
      WebhookTable.setBackOff(handle, name, 0, Instant.EPOCH);
      return;
    }
    int failures = webhook.failures() + 1;
    WebhookTable.setBackOff(handle, name, failures, now.plus(backOff(failures)));
    int dropped = WebhookTable.removeQueuedBefore(handle, name, now.minus(MAX_AGE));
    if (dropped > 0) {
      LOG.warn(
          "Webhook {} has lost {} events that were older than {} hours: {}",
          name,
          dropped,
          MAX_AGE.toHours(),
          delivery.message());
    }
  }

  private static Duration backOff(int failures) {
    return Duration.ofSeconds(Math.min(MAX_BACK_OFF.toSeconds(), 1L << Math.min(failures - 1, 20)));
  }

  private void logFailureOf(Runnable work) {
    try {
      work.run();
    } catch (ApiProblem e) {
      // The store has logged why it is unavailable. The events stay in the outbox.
      LOG.debug("Webhooks are not being delivered: {}", e.detail());
    } catch (RuntimeException e) {
      if (!threads.isShutdown()) {
        LOG.error("The delivery of webhooks has failed.", e);
      }
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }
}
