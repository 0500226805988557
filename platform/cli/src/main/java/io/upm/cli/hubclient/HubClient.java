package io.upm.cli.hubclient;

import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.upm.api.http.CaBundle;
import io.upm.api.http.HttpProxy;
import io.upm.api.http.ProxyRules;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.UserTerminal;
import io.upm.operations.DurationText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to one hub. It follows no redirect, so its credential reaches no other origin. A
 * request without an answer is repeated with the same Idempotency-Key, so a write happens once.
 */
public final class HubClient implements AutoCloseable {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(250);
  private static final int MAX_ATTEMPTS = 3;
  private static final int MAX_POLLS = 120;
  private static final Duration POLL_PAUSE = Duration.ofSeconds(1);
  private static final int MAX_REPLY_BYTES = 32 << 20;
  private static final String SESSION_COOKIE = "upm_session=";

  private final URI origin;
  private final Duration timeout;
  private final Optional<HttpProxy> proxy;
  private final HttpClient http;
  private Map<String, String> credential = Map.of();
  private String loginAdvice = "";

  /**
   * @param ca certificates in PEM format, or null to trust Java's CAs
   * @param timeout how long to wait for each answer
   */
  public HubClient(URI origin, @Nullable String ca, Duration timeout, UserTerminal terminal) {
    this.origin = origin;
    this.timeout = timeout;
    try {
      this.proxy = new ProxyRules(terminal::variable).proxyFor(origin);
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCodes.USAGE, String.valueOf(e.getMessage()));
    }
    var builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(CONNECT_TIMEOUT)
            .proxy(proxy.map(HttpProxy::selector).orElse(HttpClient.Builder.NO_PROXY));
    Optional.ofNullable(ca).flatMap(CaBundle::trustOnly).ifPresent(builder::sslContext);
    this.http = builder.build();
  }

  public URI origin() {
    return origin;
  }

  /**
   * Sends this API token from now on.
   *
   * @param advice what to do if the hub doesn't accept it
   */
  public HubClient useToken(String token, String advice) {
    credential = Map.of("Authorization", "Bearer " + token);
    loginAdvice = advice;
    return this;
  }

  /** Starts a session, and sends its cookie from now on. */
  public void signIn(String user, String password) {
    var request =
        HubRequest.post("/session").body(Map.of("name", user, "password", password)).atMostOnce();
    HttpResponse<byte[]> response = exchange(build(request));
    parse(response);
    String cookie =
        response.headers().allValues("Set-Cookie").stream()
            .filter(value -> value.startsWith(SESSION_COOKIE))
            .findFirst()
            .orElseThrow(() -> notAHub(response));
    credential = Map.of("Cookie", cookie.split(";", 2)[0]);
  }

  /**
   * Returns the hub's reply, which is a missing node if it has no body.
   *
   * @throws HubFailure if the hub refuses the request, or doesn't answer
   */
  public JsonNode send(HubRequest request) {
    HttpRequest built = build(request);
    for (int attempt = 1; ; attempt++) {
      try {
        return parse(exchange(built));
      } catch (HubFailure e) {
        if (e.isStillRunning() && attempt < MAX_POLLS) {
          pause(POLL_PAUSE);
          continue;
        }
        if (!e.isUnanswered() && !e.isStillRunning()) {
          throw e;
        }
        if (attempt >= MAX_ATTEMPTS || !request.isRepeatable()) {
          throw request.isWrite()
              ? e.withAdvice("Before you repeat the command, check whether the change was made.")
              : e;
        }
        pause(RETRY_PAUSE.multipliedBy(attempt));
      }
    }
  }

  /** Returns the items of a list. */
  public List<JsonNode> list(HubRequest request) {
    return send(request).path("items").valueStream().toList();
  }

  private HttpRequest build(HubRequest request) {
    var builder =
        HttpRequest.newBuilder(request.at(origin))
            .header("Accept", "application/json, application/problem+json")
            .header("X-Requested-With", "upm")
            .method(
                request.method(),
                request
                    .body()
                    .map(body ->
                        HttpRequest.BodyPublishers.ofString(JSON.valueToTree(body).toString()))
                    .orElseGet(HttpRequest.BodyPublishers::noBody));
    request.body().ifPresent(_ -> builder.header("Content-Type", "application/json"));
    if (request.isWrite()) {
      builder.header("Idempotency-Key", UUID.randomUUID().toString());
    }
    request.etag().ifPresent(etag -> builder.header("If-Match", "\"" + etag + "\""));
    credential.forEach(builder::header);
    proxy.ifPresent(one -> one.authorize(builder::header));
    return builder.build();
  }

  /** A request's own timeout would cover only the headers, and not a body that stalls. */
  private HttpResponse<byte[]> exchange(HttpRequest request) {
    CompletableFuture<HttpResponse<byte[]>> response =
        http.sendAsync(
            request,
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofByteArray(), MAX_REPLY_BYTES));
    try {
      return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      response.cancel(/* mayInterruptIfRunning= */ true);
      throw HubFailure.unreachable(
          "the hub at %s didn't answer within %s.".formatted(origin, DurationText.format(timeout)));
    } catch (ExecutionException e) {
      throw connectionFailure(e);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private HubFailure connectionFailure(ExecutionException failure) {
    List<Throwable> causes =
        Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    Throwable root = causes.getLast();
    if (causes.stream().anyMatch(GeneralSecurityException.class::isInstance)) {
      return HubFailure.misconfigured(
          ("the certificate of %s is not trusted (%s). Check the URL. If the hub has a private CA,"
                  + " pass its certificate with --ca-file.")
              .formatted(origin, root.getMessage()));
    }
    String reason;
    if (root instanceof UnresolvedAddressException) {
      reason = "the host name is unknown";
    } else if (causes.stream().anyMatch(HttpConnectTimeoutException.class::isInstance)) {
      reason = "the connection timed out";
    } else if (causes.stream().anyMatch(ConnectException.class::isInstance)) {
      reason = "the connection was refused";
    } else {
      reason = Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
    }
    return HubFailure.unreachable(
        "the hub at %s is unreachable%s (%s). Check the URL, and that the hub is running."
            .formatted(origin, proxy.map(one -> " through the proxy " + one).orElse(""), reason));
  }

  private JsonNode parse(HttpResponse<byte[]> response) {
    int status = response.statusCode();
    JsonNode body = readJson(response.body());
    if (status == 204 || (status / 100 == 2 && body.isObject())) {
      return body;
    }
    if (status >= 400 && body.path("detail").isTextual()) {
      HubFailure problem = HubFailure.of(status, body);
      throw status == HTTP_UNAUTHORIZED && !loginAdvice.isEmpty()
          ? problem.withAdvice(loginAdvice)
          : problem;
    }
    if (status >= 502 && status <= 504) {
      throw HubFailure.unreachable(
          "the hub at %s is unavailable: a proxy in front of it answered with HTTP %d."
              .formatted(origin, status));
    }
    if (status == 407) {
      throw HubFailure.misconfigured(
          "the proxy asks for a valid user name and password. Put them into HTTPS_PROXY.");
    }
    throw notAHub(response);
  }

  private HubFailure notAHub(HttpResponse<byte[]> response) {
    String answer =
        response
            .headers()
            .firstValue("Location")
            .map(target -> "a redirect to " + target.split("[?#]", 2)[0])
            .orElse("HTTP %d and no JSON of its API".formatted(response.statusCode()));
    return HubFailure.misconfigured(
        "%s is not a hub: it answered with %s. Check the URL.".formatted(origin, answer));
  }

  private static JsonNode readJson(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (IOException e) {
      return MissingNode.getInstance();
    }
  }

  private static void pause(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private static CliException interrupted() {
    Thread.currentThread().interrupt();
    return new CliException(ExitCodes.FAILURE, "the command was interrupted");
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
