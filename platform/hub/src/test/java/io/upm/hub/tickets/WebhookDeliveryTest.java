package io.upm.hub.tickets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.api.http.ProxyRules;
import io.upm.hub.TestStore;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.store.HubDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebhookDeliveryTest {
  private static final String KEY = "0123456789abcdef";

  private Instant now = TicketSamples.NOW;
  private final ChangeFeed feed = new ChangeFeed();
  private final WebhookReceiver receiver = new WebhookReceiver();
  private final TicketHistory history =
      new TicketHistory(Optional.of(URI.create("https://upm.example.com")));
  private final HubDatabase database;
  private final WebhookSender sender;
  private final WebhookDispatcher dispatcher;

  WebhookDeliveryTest(@TempDir Path folder) throws IOException {
    database = TestStore.in(folder).open(feed);
    database.awaitMigration();
    sender =
        new WebhookSender(
            database, () -> now, ProxyRules.from(Map.of()), InetAddress::getAllByName);
    dispatcher = new WebhookDispatcher(database, feed, () -> now, sender);
    var webhook =
        new WebhookTable.Webhook(
            "chat",
            receiver.origin(),
            database.secrets().seal(receiver.origin() + "/hook"),
            database.secrets().seal(KEY),
            List.of("commented"),
            0,
            null);
    database.change(handle -> {
      WebhookTable.save(handle, webhook);
      TicketTable.insert(
          handle,
          TicketSamples.ticket("ada", "Stop <!channel>", TicketSamples.ORDERS),
          TicketSamples.PLAN);
    });
  }

  @AfterEach
  void stop() {
    dispatcher.close();
    sender.close();
    receiver.close();
    database.close();
  }

  private void append(Handle handle, TicketEvent.Type type, String text) {
    history.append(handle, 1, new TicketEvent(type, now, "bob", "session", text));
  }

  private void comment(String text) {
    database.change(handle -> append(handle, TicketEvent.Type.COMMENTED, text));
  }

  private void deliverAfter(Duration time) {
    now = now.plus(time);
    dispatcher.deliverPending("chat");
  }

  private List<String> attempts() {
    return receiver.received().stream()
        .map(one -> one.json().path("message").asText() + " " + one.status())
        .toList();
  }

  @Test
  void postsThroughAProxyOnlyAfterTheAddressCheck() {
    var webhook =
        new WebhookTable.Webhook(
            "chat",
            "http://chat.test",
            database.secrets().seal("http://chat.test/hook"),
            null,
            List.of("commented"),
            0,
            null);
    database.change(handle -> WebhookTable.save(handle, webhook));
    comment("first");

    deliverThroughProxy(InetAddress.ofLiteral("0.0.0.0"));
    assertThat(attempts()).isEmpty();
    deliverThroughProxy(InetAddress.getLoopbackAddress());
    assertThat(attempts()).containsExactly("first 204");
  }

  /** The receiver acts as the proxy, so nothing connects to the resolved address. */
  private void deliverThroughProxy(InetAddress resolved) {
    now = now.plusSeconds(10);
    var rules = ProxyRules.from(Map.of("HTTP_PROXY", receiver.origin()));
    try (var proxied =
            new WebhookSender(database, () -> now, rules, _ -> new InetAddress[] {resolved});
        var deliveries = new WebhookDispatcher(database, feed, () -> now, proxied)) {
      deliveries.deliverPending("chat");
    }
  }

  @Test
  void repeatsTheOldestEventWithBackOffAndFollowsNoRedirect() {
    comment("first");
    database.change(handle -> append(handle, TicketEvent.Type.NOTIFIED, "not subscribed"));
    assertThatThrownBy(() ->
            database.change(handle -> {
              append(handle, TicketEvent.Type.COMMENTED, "rolled back");
              throw ApiProblem.conflict("refused");
            }))
        .hasMessage("refused");
    comment("second");

    receiver.answerWith(307);
    deliverAfter(Duration.ZERO);
    deliverAfter(Duration.ofSeconds(1));
    receiver.answerWith(200);
    deliverAfter(Duration.ofSeconds(1));
    assertThat(attempts()).containsExactly("first 307", "first 307");
    deliverAfter(Duration.ofSeconds(1));

    assertThat(attempts()).containsExactly("first 307", "first 307", "first 200", "second 200");
    assertThat(receiver.received())
        .extracting(WebhookReceiver.Received::path)
        .containsOnly("/hook");
    assertThat(receiver.received().stream().map(WebhookReceiver.Received::id).distinct())
        .hasSize(2);
    WebhookReceiver.Received last = receiver.received().getLast();
    assertThat(last.signature()).isEqualTo(WebhookSender.sign(KEY, last.timestamp(), last.body()));
    assertThat(last.json().path("text").asText())
        .isEqualTo(
            "Ticket 1 was commented on by bob: Stop &lt;!channel&gt;\nsecond\nhttps://upm.example.com/tickets/1");
  }

  @Test
  void anotherReplicaTakesOverOnlyAfterTheLeaseAndOldEventsAreDropped() {
    comment("old");
    database.change(
        handle -> WebhookTable.claim(handle, "chat", "dead replica", now, Duration.ofSeconds(30)));
    deliverAfter(Duration.ofSeconds(29));
    assertThat(attempts()).isEmpty();

    receiver.answerWith(500);
    deliverAfter(Duration.ofHours(25));
    comment("new");
    receiver.answerWith(200);
    receiver.beforeEachAnswer(() -> dispatcher.deliverPending("chat"));
    deliverAfter(Duration.ofSeconds(1));

    assertThat(attempts()).containsExactly("old 500", "new 200");
  }
}
