package io.upm.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An HTTP server with scripted responses, for faults and races that can't be triggered in a real
 * hub.
 */
public final class ScriptedHub implements AutoCloseable {
  /** A pseudo status that closes the connection instead of responding. */
  public static final int CUT = 0;

  /** A request that has arrived. Its target has the path below /api/v1, and the query. */
  public record Request(String target, Headers headers, String body) {}

  private record Answer(int status, String body) {}

  private final HttpServer server;
  private final Map<String, Deque<Answer>> answers = new HashMap<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();

  public ScriptedHub() throws IOException {
    this(HttpServer.create());
  }

  public ScriptedHub(HttpServer unbound) throws IOException {
    server = unbound;
    server.bind(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  public int port() {
    return server.getAddress().getPort();
  }

  public String url() {
    return "http://127.0.0.1:" + port();
  }

  /** Returns a user whose environment variables point to this hub and a token. */
  public ScriptedUser user(Path home) throws IOException {
    return new ScriptedUser(home)
        .set("UPM_HUB_URL", url())
        .set("UPM_HUB_TOKEN_FILE", Files.writeString(home.resolve("token"), "upm_secret\n"));
  }

  /**
   * Adds an answer. A route's answers are used in order, and its last one is repeated.
   *
   * @param route such as {@code GET /clusters}
   * @param body for a redirect, its location
   */
  public synchronized ScriptedHub on(String route, int status, Object body) {
    answers
        .computeIfAbsent(route, _ -> new ArrayDeque<>())
        .add(new Answer(status, body.toString()));
    return this;
  }

  public List<Request> requests() {
    return requests;
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String target =
          exchange.getRequestMethod()
              + " "
              + exchange.getRequestURI().toString().replace("/api/v1", "");
      requests.add(
          new Request(
              target,
              exchange.getRequestHeaders(),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
      Deque<Answer> queue = answers.get(target.split("\\?", 2)[0]);
      Answer answer =
          queue == null
              ? new Answer(404, "no route")
              : queue.size() > 1 ? queue.remove() : queue.element();
      if (answer.status() == CUT) {
        return;
      }
      if (answer.status() / 100 == 3) {
        exchange.getResponseHeaders().add("Location", answer.body());
      }
      byte[] body = answer.body().getBytes(UTF_8);
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
