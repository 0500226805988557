package io.upm.hub.tickets;

import io.upm.api.http.ProxyRules;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.OutboundAddresses;
import io.upm.hub.api.OutboundAddresses.Resolver;
import io.upm.hub.store.HubDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Posts one event to one webhook. No message has the URL's path or the receiver's answer. */
final class WebhookSender implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final HubDatabase database;
  private final InstantSource clock;
  private final ProxyRules proxies;
  private final Resolver resolver;
  private @Nullable HttpClient client;

  WebhookSender(HubDatabase database, InstantSource clock, ProxyRules proxies, Resolver resolver) {
    this.database = database;
    this.clock = clock;
    this.proxies = proxies;
    this.resolver = resolver;
  }

  WebhookTable.Delivery send(WebhookTable.Webhook webhook, WebhookEvent event) {
    Instant now = clock.instant();
    Optional<String> failure;
    try {
      failure = post(webhook, event, now);
    } catch (ApiProblem e) {
      failure = Optional.of(e.detail());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      failure = Optional.of("The hub stopped during the delivery.");
    }
    return new WebhookTable.Delivery(
        now, failure.isEmpty(), failure.orElse("The receiver has accepted the event."));
  }

  /** Returns why the delivery has failed. */
  private Optional<String> post(WebhookTable.Webhook webhook, WebhookEvent event, Instant now)
      throws InterruptedException {
    URI url = URI.create(database.secrets().open(webhook.sealedUrl()));
    String timestamp = String.valueOf(now.getEpochSecond());
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url)
            .header("Content-Type", "application/json")
            .header("User-Agent", "upm-hub")
            .header("UPM-Event-Id", event.id())
            .header("UPM-Timestamp", timestamp)
            .POST(HttpRequest.BodyPublishers.ofString(event.body()));
    if (webhook.sealedKey() != null) {
      request.header(
          "UPM-Signature",
          sign(database.secrets().open(webhook.sealedKey()), timestamp, event.body()));
    }
    proxies.authorize(url, request::header);
    // One deadline covers the name's look-up, the connection, and a body that never ends.
    var exchange = new FutureTask<>(() -> exchange(request.build()));
    Thread.startVirtualThread(exchange);
    try {
      return exchange.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      return Optional.of(
          "%s did not answer within %d s.".formatted(webhook.origin(), TIMEOUT.toSeconds()));
    } catch (ExecutionException e) {
      return Optional.of(
          describe(e.getCause(), webhook.origin())
              + proxies
                  .proxyFor(url)
                  .map(proxy -> " The hub uses the proxy %s.".formatted(proxy))
                  .orElse(""));
    } finally {
      exchange.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  private Optional<String> exchange(HttpRequest request) throws IOException, InterruptedException {
    String host = request.uri().getHost();
    // The JVM caches this answer, so the client connects to an address that was checked.
    // A proxy resolves the name again, so it needs its own rule against these addresses.
    if (Stream.of(resolver.resolve(host)).anyMatch(OutboundAddresses::isRefused)) {
      return Optional.of(WebhookUrls.describeRefusal(host));
    }
    int status = client().send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    if (status == 407) {
      return Optional.of(
          "The proxy asks for a valid user name and password. Put them into the hub's HTTPS_PROXY and HTTP_PROXY.");
    }
    return switch (status / 100) {
      case 2 -> Optional.empty();
      case 3 ->
          Optional.of(
              "The receiver answered with status %d. The hub follows no redirect, so save the final URL."
                  .formatted(status));
      default ->
          Optional.of(
              "The receiver answered with status %d. Check its log, and the webhook's URL."
                  .formatted(status));
    };
  }

  private static String describe(@Nullable Throwable cause, String origin) {
    return switch (cause) {
      case UnknownHostException _ ->
          "The host of %s can't be resolved. Check the webhook's URL.".formatted(origin);
      case SSLException _ ->
          "The TLS handshake with %s has failed. Check that the hub trusts its certificate."
              .formatted(origin);
      case null, default ->
          "The connection to %s has failed. Check that the hub can reach it.".formatted(origin);
    };
  }

  static String sign(String key, String timestamp, String body) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
      return "sha256="
          + HexFormat.of()
              .formatHex(mac.doFinal((timestamp + "." + body).getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A hub without webhooks needs no client, which has threads and loads the CAs. */
  private synchronized HttpClient client() {
    if (client == null) {
      client =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .followRedirects(HttpClient.Redirect.NEVER)
              .proxy(proxies)
              .connectTimeout(TIMEOUT)
              .build();
    }
    return client;
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.shutdownNow();
    }
  }
}
