package io.upm.runtime.preview;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_GATEWAY_TIMEOUT;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.operations.plan.PlanView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles {@code POST /plan}. It checks the caller before it reads the body, and limits the size,
 * duration and number of requests, because plans share the process with failovers. The answer is a
 * {@link PlanView} in JSON, or an error status with a message in plain text.
 */
public final class PlanEndpoint implements HttpHandler {
  public static final String PATH = "/plan";

  private static final Logger LOG = LoggerFactory.getLogger(PlanEndpoint.class);

  /** The API server's own limit for a request. */
  private static final int MAX_BODY_MIB = 3;

  private final PlanAccess access;
  private final PlanRequests requests;
  private final PlanLimits limits;
  private final Semaphore running;

  /**
   * The limits of the endpoint.
   *
   * @param concurrency how many plans are computed at once
   * @param queueTime how long a further request waits for its turn
   * @param timeout how long a plan may take, including the download of a plugin
   */
  public record PlanLimits(int concurrency, Duration queueTime, Duration timeout) {
    public static final PlanLimits DEFAULT =
        new PlanLimits(4, Duration.ofSeconds(3), Duration.ofSeconds(25));
  }

  public PlanEndpoint(
      KubernetesClient client, InstantSource clock, PlanRequests requests, PlanLimits limits) {
    this.access = new PlanAccess(client, clock);
    this.requests = requests;
    this.limits = limits;
    this.running = new Semaphore(limits.concurrency(), true);
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      try {
        respond(exchange, HTTP_OK, "application/json", serve(exchange));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (RefusedRequestException | RuntimeException e) {
        RefusedRequestException refusal = refusal(e);
        respond(
            exchange, refusal.status(), "text/plain; charset=utf-8", refusal.getMessage() + "\n");
      }
    }
  }

  private String serve(HttpExchange exchange) throws RefusedRequestException, InterruptedException {
    if (!exchange.getRequestURI().getPath().equals(PATH)) {
      throw new RefusedRequestException(HTTP_NOT_FOUND, "Use POST %s.".formatted(PATH));
    }
    if (!exchange.getRequestMethod().equals("POST")) {
      exchange.getResponseHeaders().set("Allow", "POST");
      throw new RefusedRequestException(HTTP_BAD_METHOD, "Use POST %s.".formatted(PATH));
    }
    access.check(exchange.getRequestHeaders().getFirst(PlanAccess.HEADER));
    if (!running.tryAcquire(limits.queueTime().toMillis(), TimeUnit.MILLISECONDS)) {
      throw new RefusedRequestException(
          RefusedRequestException.TOO_MANY_REQUESTS,
          "The runtime is busy with other plans. Try again.");
    }
    var result = new CompletableFuture<String>();
    Thread worker = Thread.ofVirtual().name("plan").start(() -> plan(exchange, result));
    try {
      return result.get(limits.timeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw refusal(Objects.requireNonNullElse(e.getCause(), e));
    } catch (TimeoutException e) {
      worker.interrupt();
      throw new RefusedRequestException(
          HTTP_GATEWAY_TIMEOUT,
          "The plan took longer than %d s. upm plan and upm plugin plan have no time limit."
              .formatted(limits.timeout().toSeconds()));
    }
  }

  /** Releases the permit only at its real end, so work that outlasts its timeout still counts. */
  private void plan(HttpExchange exchange, CompletableFuture<String> result) {
    var permits = new AtomicInteger(1);
    Runnable release = () -> running.release(permits.getAndSet(0));
    try {
      byte[] body = exchange.getRequestBody().readNBytes((MAX_BODY_MIB << 20) + 1);
      if (body.length > MAX_BODY_MIB << 20) {
        throw new RefusedRequestException(
            HTTP_ENTITY_TOO_LARGE, "The body is larger than %d MiB.".formatted(MAX_BODY_MIB));
      }
      result.complete(requests.answer(body, release));
    } catch (RefusedRequestException
        | IOException
        | InterruptedException
        | RuntimeException
        | Error e) {
      // A plan changes no shared state, and its memory is free again. Uncaught, an OutOfMemoryError
      // would halt the process.
      result.completeExceptionally(e);
    } finally {
      release.run();
    }
  }

  /** The message of an unexpected failure may quote configuration, so it only goes to the log. */
  private static RefusedRequestException refusal(Throwable failure) {
    if (failure instanceof RefusedRequestException refusal) {
      return refusal;
    }
    LOG.warn("A plan failed", failure);
    if (failure instanceof OutOfMemoryError || failure instanceof StackOverflowError) {
      return new RefusedRequestException(
          HTTP_INTERNAL_ERROR,
          "The plan needs more memory than the runtime has. Use upm plan or upm plugin plan.");
    }
    return failure instanceof KubernetesClientException
        ? new RefusedRequestException(
            HTTP_UNAVAILABLE,
            "A request of the runtime to the API server failed. The runtime's log has the cause.")
        : new RefusedRequestException(
            HTTP_INTERNAL_ERROR, "The plan failed. The runtime's log has the cause.");
  }

  private static void respond(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }
}
