package io.upm.runtime.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.upm.api.ApiServerJsonFactory;
import io.upm.api.Conditions;
import io.upm.runtime.kube.EvictionReview;
import io.upm.spi.Problem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTPS server of the admission webhooks. {@code POST /validate} reviews an object, and {@code
 * /evict} reviews a Pod eviction.
 */
public final class WebhookServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WebhookServer.class);
  private static final ObjectMapper MAPPER = new ObjectMapper(new ApiServerJsonFactory());

  /** This is larger than any object that etcd accepts. */
  private static final int MAX_REQUEST_BYTES = 8 << 20;

  /** A larger request needs a permit, because it takes many times its size in memory. */
  private static final int SMALL_REQUEST_BYTES = 128 << 10;

  private static final int MAX_LARGE_REQUESTS = 2;

  /** After its own timeout of 5 s, the API server would store the object without validation. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);

  /** The API server has given up by then, and a stalled sender must not keep its permit. */
  private static final Duration BODY_TIMEOUT = Duration.ofSeconds(5);

  /** The API server sends the request's UID first. */
  private static final Pattern UID = Pattern.compile("\"uid\"\\s*:\\s*\"([^\"]*)\"");

  private static final int INVALID = 422;

  /** A node drain retries after this status, as it does for a PodDisruptionBudget. */
  private static final int TOO_MANY_REQUESTS = 429;

  private final AdmissionValidator validator;
  private final HttpsServer server;
  private final Semaphore largeRequests = new Semaphore(MAX_LARGE_REQUESTS, true);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /** Binds the port. Requests are handled after {@link #start()}. */
  public WebhookServer(int port, SSLContext tls, AdmissionValidator validator) {
    this.validator = validator;
    try {
      server = HttpsServer.create(new InetSocketAddress(port), 0);
    } catch (IOException e) {
      throw new UncheckedIOException("the webhook's port " + port + " can't be bound", e);
    }
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.setExecutor(threads);
    server.createContext("/validate", exchange -> serve(exchange, this::validate));
  }

  /** Also handles Pod evictions. */
  public void reviewEvictions(EvictionReview evictions) {
    server.createContext(
        "/evict",
        exchange -> serve(exchange, (request, response) -> evict(request, response, evictions)));
  }

  /** Also serves a path that is not a webhook. */
  public void addHandler(String path, HttpHandler handler) {
    server.createContext(path, handler);
  }

  public void start() {
    server.start();
  }

  /** Returns the bound port. */
  public int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.close();
  }

  private void serve(HttpExchange exchange, BiConsumer<JsonNode, ObjectNode> handler)
      throws IOException {
    try (exchange) {
      byte[] answer = MAPPER.writeValueAsBytes(review(exchange.getRequestBody(), handler));
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  private ObjectNode review(InputStream body, BiConsumer<JsonNode, ObjectNode> handler)
      throws IOException {
    long deadline = System.nanoTime() + BODY_TIMEOUT.toNanos();
    byte[] head = readBefore(deadline, () -> body.readNBytes(SMALL_REQUEST_BYTES));
    if (head.length < SMALL_REQUEST_BYTES) {
      return answer(MAPPER.readTree(head).path("request"), handler);
    }
    if (!awaitPermit()) {
      readBefore(deadline, () -> body.transferTo(OutputStream.nullOutputStream()));
      Matcher uid = UID.matcher(new String(head, StandardCharsets.ISO_8859_1));
      return answer(
          MAPPER.createObjectNode().put("uid", uid.find() ? uid.group(1) : ""),
          (_, response) -> refuseAsBusy(response));
    }
    try {
      byte[] rest = readBefore(deadline, () -> body.readNBytes(MAX_REQUEST_BYTES));
      var whole =
          new SequenceInputStream(new ByteArrayInputStream(head), new ByteArrayInputStream(rest));
      return answer(MAPPER.readTree(whole).path("request"), handler);
    } finally {
      largeRequests.release();
    }
  }

  /**
   * The JDK's server has no timeout for one read. Interrupting the reader closes its connection.
   *
   * @param deadline a value of {@link System#nanoTime}
   */
  private <T> T readBefore(long deadline, Callable<T> read) throws IOException {
    Future<T> reader = threads.submit(read);
    try {
      return reader.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      LOG.warn(
          "An admission request wasn't complete after {} s, so its connection is closed",
          BODY_TIMEOUT.toSeconds());
      throw new IOException("the request's body has stalled", e);
    } catch (ExecutionException e) {
      throw new IOException("the request's body can't be read", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("reading the request's body was interrupted", e);
    } finally {
      reader.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  private boolean awaitPermit() {
    try {
      return largeRequests.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Clients repeat the request after the given delay. */
  private static void refuseAsBusy(ObjectNode response) {
    response
        .put("allowed", false)
        .putObject("status")
        .put("code", TOO_MANY_REQUESTS)
        .put("reason", "TooManyRequests")
        .put("message", "UPM is busy validating other large objects. Try again.")
        .putObject("details")
        .put("retryAfterSeconds", 1);
  }

  private static ObjectNode answer(JsonNode request, BiConsumer<JsonNode, ObjectNode> handler) {
    ObjectNode root = MAPPER.createObjectNode();
    root.put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
    ObjectNode response = root.putObject("response");
    response.put("uid", request.path("uid").asText());
    try {
      handler.accept(request, response);
    } catch (RuntimeException | StackOverflowError e) {
      // A bug in a rule must not lock users out of their objects. The reconciler validates them
      // again.
      LOG.warn("Validation of an admission request failed, so the object is allowed", e);
      response.put("allowed", true);
      response.putArray("warnings").add("this object could not be validated: " + asciiMessage(e));
    }
    return root;
  }

  private void validate(JsonNode request, ObjectNode response) {
    AdmissionValidator.Verdict verdict = validator.validate(request);
    List<Problem> problems = verdict.problems();
    response.put("allowed", problems.isEmpty());
    if (!problems.isEmpty()) {
      response
          .putObject("status")
          .put("code", INVALID)
          .put("reason", "Invalid")
          .put(
              "message",
              Conditions.shorten(
                  problems.stream().map(Problem::sentence).collect(Collectors.joining("; "))));
      if (request.path("kind").path("kind").asText().equals("GrpcCall")) {
        addCauses(response.withObjectProperty("status"), problems);
      }
    }
    if (!verdict.warnings().isEmpty()) {
      verdict.warnings().forEach(response.putArray("warnings")::add);
    }
  }

  /**
   * Lists the rejected fields for programs, such as {@code upm rebuild}. Kubectl then prints each
   * cause as "field: message", instead of the status's message.
   */
  private static void addCauses(ObjectNode status, List<Problem> problems) {
    var causes = status.putObject("details").putArray("causes");
    for (Problem problem : problems) {
      boolean missing = problem.value().isEmpty();
      String fault =
          missing ? "a value is missing" : "\"%s\" is not allowed".formatted(problem.value());
      causes
          .addObject()
          .put("reason", missing ? "FieldValueRequired" : "FieldValueInvalid")
          .put("field", problem.field())
          .put("message", Conditions.shorten(fault + ": " + problem.allowed()));
    }
  }

  /**
   * A dry run is always allowed. It must not trigger a switchover, and would otherwise wait for one
   * forever.
   */
  private static void evict(JsonNode request, ObjectNode response, EvictionReview evictions) {
    boolean dryRun =
        request.path("dryRun").asBoolean(false)
            || !request.path("object").path("deleteOptions").path("dryRun").isEmpty();
    EvictionReview.Answer answer =
        evictions.review(request.path("namespace").asText(), request.path("name").asText(), dryRun);
    answer.warning().ifPresent(warning -> response.putArray("warnings").add(warning));
    Optional<String> reason = answer.refusal().filter(_ -> !dryRun);
    response.put("allowed", reason.isEmpty());
    reason.ifPresent(message ->
        response
            .putObject("status")
            .put("code", TOO_MANY_REQUESTS)
            .put("reason", "TooManyRequests")
            .put("message", message));
  }

  private static String asciiMessage(Throwable e) {
    String message = e.getMessage();
    return new String(
        (message == null ? e.getClass().getSimpleName() : message)
            .getBytes(StandardCharsets.US_ASCII),
        StandardCharsets.US_ASCII);
  }
}
