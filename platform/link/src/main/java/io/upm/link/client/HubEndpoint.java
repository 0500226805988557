package io.upm.link.client;

import io.upm.api.http.CaBundle;
import io.upm.api.http.HttpProxy;
import io.upm.api.http.ProxyRules;
import io.upm.link.protocol.LinkMessages;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpTimeoutException;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The way to the hub: its URL, its CA and the proxy. */
final class HubEndpoint implements AutoCloseable {
  private final URI origin;
  private final Optional<HttpProxy> proxy;
  private final Duration timeout;
  private final HttpClient http;

  /**
   * @throws IllegalArgumentException with a message for the user if a value is invalid
   */
  HubEndpoint(LinkCredentials credentials, Map<String, String> environment, Duration timeout) {
    this.origin = parseOrigin(credentials.hub());
    try {
      this.proxy = ProxyRules.from(environment).proxyFor(origin);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(e.getMessage() + ". Set it in the chart's link.env.", e);
    }
    this.timeout = timeout;
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .proxy(proxy.map(HttpProxy::selector).orElse(HttpClient.Builder.NO_PROXY))
            .executor(Thread::startVirtualThread)
            .connectTimeout(timeout);
    if (!credentials.caCertificates().isEmpty()) {
      builder.sslContext(trusting(credentials.caCertificates()));
    }
    this.http = builder.build();
  }

  URI origin() {
    return origin;
  }

  CompletableFuture<WebSocket> open(WebSocket.Listener listener) {
    WebSocket.Builder socket = http.newWebSocketBuilder();
    proxy.ifPresent(one -> one.authorize(socket::header));
    return socket
        .connectTimeout(timeout)
        .buildAsync(
            URI.create(origin.toString().replaceFirst("^http", "ws") + LinkMessages.PATH),
            listener);
  }

  /** Returns why a connection failed and what to do, as a message. */
  String explain(Throwable failure) {
    return "The link can't connect to %s%s. %s"
        .formatted(
            origin,
            proxy.map(one -> " through the proxy " + one).orElse(""),
            diagnose(Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList()));
  }

  private static String diagnose(List<Throwable> causes) {
    for (Throwable cause : causes.reversed()) {
      switch (cause) {
        case WebSocketHandshakeException refused when refused.getResponse().statusCode() == 407 -> {
          return "The proxy asks for a valid user name and password. Put them into HTTPS_PROXY.";
        }
        case WebSocketHandshakeException refused -> {
          return ("The answer has status %d. Check that the hub is running, that it has this"
                  + " link's version or a later one, and that every proxy passes on WebSockets.")
              .formatted(refused.getResponse().statusCode());
        }
        case GeneralSecurityException invalid -> {
          return ("Its certificate is not accepted (%s). If it has a private CA, run"
                  + " \"upm cluster join\" with --ca-file.")
              .formatted(invalid.getMessage());
        }
        case UnresolvedAddressException _ -> {
          return "The host name can't be resolved. Check the URL and the cluster's DNS.";
        }
        default -> {}
      }
    }
    String advice =
        " Check the URL, firewalls and network policies, and whether a proxy is needed.";
    if (causes.stream()
        .anyMatch(one -> one instanceof HttpTimeoutException || one instanceof TimeoutException)) {
      return "There is no answer." + advice;
    }
    return causes.stream().anyMatch(ConnectException.class::isInstance)
        ? "The connection is refused." + advice
        : "The connection has failed (%s).%s".formatted(causes.getLast().getMessage(), advice);
  }

  /** Whoever answers at this URL can act as any user of the cluster, so it needs TLS. */
  static URI parseOrigin(String text) {
    try {
      var url = new URI(text.toLowerCase(Locale.ROOT).replaceFirst("/+$", ""));
      if (url.getHost() != null
          && url.getUserInfo() == null
          && url.toString().equals(url.getScheme() + "://" + url.getRawAuthority())
          && ("https".equals(url.getScheme())
              || ("http".equals(url.getScheme()) && ProxyRules.isLoopback(url.getHost())))) {
        return url;
      }
    } catch (URISyntaxException malformed) {
      // It gets the same advice as any other unusable URL.
    }
    throw new IllegalArgumentException(
        ("The hub's URL \"%s\" is not allowed. Run \"upm cluster join\" with an https URL without"
                + " a path, such as https://upm.example.com.")
            .formatted(text.replaceFirst("//.*@", "//")));
  }

  private static SSLContext trusting(String pem) {
    return CaBundle.trustOnly(pem)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "ca.crt has no certificate in PEM format. Run \"upm cluster join\" with another --ca-file."));
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
