package io.upm.hub.tickets;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The SQL for webhooks and their outbox. */
final class WebhookTable {
  /** Past this number of undelivered events, a webhook loses its oldest. */
  static final int MAX_PENDING = 10_000;

  /**
   * @param sealedKey null if its events are not signed
   * @param events empty for all
   * @param failures of the latest attempts in a row
   */
  record Webhook(
      String name,
      String origin,
      String sealedUrl,
      @Nullable String sealedKey,
      List<String> events,
      int failures,
      @Nullable Delivery lastDelivery) {}

  /** The schema {@code WebhookDelivery}. */
  record Delivery(Instant time, boolean succeeded, String message) {}

  /** An event in a webhook's outbox. */
  record Queued(long sequence, Instant time, WebhookEvent event) {}

  private WebhookTable() {}

  static List<Webhook> all(Handle handle) {
    return handle
        .select("SELECT * FROM webhooks ORDER BY webhook_name")
        .map((row, _) ->
            new Webhook(
                row.getString("webhook_name"),
                row.getString("url_origin"),
                row.getString("sealed_url"),
                row.getString("sealed_key"),
                Pattern.compile(",")
                    .splitAsStream(row.getString("event_types"))
                    .filter(type -> !type.isEmpty())
                    .toList(),
                row.getInt("failures"),
                Optional.ofNullable(row.getString("last_delivery"))
                    .map(json -> StoredJson.read(json, Delivery.class))
                    .orElse(null)))
        .list();
  }

  static Optional<Webhook> find(Handle handle, String name) {
    return all(handle).stream().filter(webhook -> webhook.name().equals(name)).findFirst();
  }

  /** A webhook that is replaced keeps its outbox, and is tried again at once. */
  static void save(Handle handle, Webhook webhook) {
    Object[] values = {
      webhook.origin(),
      webhook.sealedUrl(),
      webhook.sealedKey(),
      String.join(",", webhook.events()),
      webhook.name()
    };
    String update =
        """
        UPDATE webhooks SET url_origin = ?, sealed_url = ?, sealed_key = ?, event_types = ?, failures = 0, retry_at = 0
        WHERE webhook_name = ?
        """;
    if (handle.execute(update, values) == 0) {
      handle.execute(
          """
          INSERT INTO webhooks (url_origin, sealed_url, sealed_key, event_types, webhook_name, last_seq, failures, retry_at, lease_id, lease_until)
          VALUES (?, ?, ?, ?, ?, 0, 0, 0, '', 0)
          """,
          values);
    }
  }

  static void delete(Handle handle, String name) {
    handle.execute("DELETE FROM webhooks WHERE webhook_name = ?", name);
  }

  /** Queues an event for each webhook that has subscribed to its type. */
  static void enqueue(Handle transaction, TicketEvent cause, WebhookEvent event) {
    for (Webhook webhook : all(transaction)) {
      String name = webhook.name();
      if ((webhook.events().isEmpty() || webhook.events().contains(cause.type().id()))
          && transaction.execute(
                  "UPDATE webhooks SET last_seq = last_seq + 1 WHERE webhook_name = ?", name)
              == 1) {
        long sequence =
            transaction
                .select("SELECT last_seq FROM webhooks WHERE webhook_name = ?", name)
                .mapTo(Long.class)
                .one();
        transaction.execute(
            "INSERT INTO webhook_outbox (webhook_name, seq, event_id, queued_at, body) VALUES (?, ?, ?, ?, ?)",
            name,
            sequence,
            event.id(),
            cause.time().toEpochMilli(),
            event.body());
        removeUpTo(transaction, name, sequence - MAX_PENDING);
      }
    }
  }

  static int countPending(Handle handle, String name) {
    return handle
        .select("SELECT COUNT(*) FROM webhook_outbox WHERE webhook_name = ?", name)
        .mapTo(Integer.class)
        .one();
  }

  /** Returns the webhooks that have events, and neither a lease nor a back-off. */
  static List<String> due(Handle handle, Instant now) {
    return handle
        .select(
            """
            SELECT w.webhook_name FROM webhooks w WHERE w.retry_at <= ? AND w.lease_until <= ?
            AND EXISTS (SELECT 1 FROM webhook_outbox o WHERE o.webhook_name = w.webhook_name)
            """,
            now.toEpochMilli(),
            now.toEpochMilli())
        .mapTo(String.class)
        .list();
  }

  /** Returns whether the lease was free, and the back-off is over. */
  static boolean claim(Handle handle, String name, String lease, Instant now, Duration duration) {
    return handle.execute(
            "UPDATE webhooks SET lease_id = ?, lease_until = ? WHERE webhook_name = ? AND retry_at <= ? AND lease_until <= ?",
            lease,
            now.plus(duration).toEpochMilli(),
            name,
            now.toEpochMilli(),
            now.toEpochMilli())
        == 1;
  }

  /** Ends a lease, and returns whether it was still held. */
  static boolean release(Handle handle, String name, String lease) {
    return handle.execute(
            "UPDATE webhooks SET lease_id = '', lease_until = 0 WHERE webhook_name = ? AND lease_id = ?",
            name,
            lease)
        == 1;
  }

  static Optional<Queued> oldest(Handle handle, String name) {
    return handle
        .select(
            "SELECT seq, queued_at, event_id, body FROM webhook_outbox WHERE webhook_name = ? ORDER BY seq LIMIT 1",
            name)
        .map((row, _) ->
            new Queued(
                row.getLong(1),
                Instant.ofEpochMilli(row.getLong(2)),
                new WebhookEvent(row.getString(3), row.getString(4))))
        .findOne();
  }

  static void removeUpTo(Handle handle, String name, long sequence) {
    handle.execute(
        "DELETE FROM webhook_outbox WHERE webhook_name = ? AND seq <= ?", name, sequence);
  }

  /** Returns how many events were removed. */
  static int removeQueuedBefore(Handle handle, String name, Instant time) {
    return handle.execute(
        "DELETE FROM webhook_outbox WHERE webhook_name = ? AND queued_at < ?",
        name,
        time.toEpochMilli());
  }

  static void setLastDelivery(Handle handle, String name, Delivery delivery) {
    handle.execute(
        "UPDATE webhooks SET last_delivery = ? WHERE webhook_name = ?",
        StoredJson.write(delivery),
        name);
  }

  static void setBackOff(Handle handle, String name, int failures, Instant retry) {
    handle.execute(
        "UPDATE webhooks SET failures = ?, retry_at = ? WHERE webhook_name = ?",
        failures,
        retry.toEpochMilli(),
        name);
  }
}
