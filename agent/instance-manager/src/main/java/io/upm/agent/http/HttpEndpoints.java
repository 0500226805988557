package io.upm.agent.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.upm.agent.report.Status;
import io.upm.agent.report.StatusHolder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Serves {@code /livez}, {@code /readyz} and {@code /metrics} over plain HTTP, for the kubelet and
 * Prometheus.
 */
public final class HttpEndpoints implements AutoCloseable {
  private final HttpServer server;
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final StatusHolder board;
  private final Supplier<Metrics.Snapshot> facts;

  private record Response(int code, String text) {}

  private interface Endpoint {
    Response respond();
  }

  private HttpEndpoints(HttpServer server, StatusHolder board, Supplier<Metrics.Snapshot> facts) {
    this.server = server;
    this.board = board;
    this.facts = facts;
  }

  /**
   * Starts the server.
   *
   * @param port port on all addresses; 0 for any free port
   * @param facts supplies the values for each scrape
   */
  public static HttpEndpoints start(StatusHolder board, int port, Supplier<Metrics.Snapshot> facts)
      throws IOException {
    var endpoints =
        new HttpEndpoints(HttpServer.create(new InetSocketAddress(port), 0), board, facts);
    endpoints.serve();
    return endpoints;
  }

  public int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    executor.close();
  }

  private void serve() {
    server.setExecutor(executor);
    handle("/livez", () -> new Response(200, "ok\n"));
    handle("/readyz", this::ready);
    handle("/metrics", () -> new Response(200, Metrics.text(facts.get())));
    server.start();
  }

  private Response ready() {
    Status status = board.latest().value();
    return status.ready() ? new Response(200, "ok\n") : new Response(503, status.reason() + "\n");
  }

  private void handle(String path, Endpoint endpoint) {
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            // Contexts also match longer paths.
            boolean known = exchange.getRequestURI().getPath().equals(path);
            boolean isRead = Set.of("GET", "HEAD").contains(exchange.getRequestMethod());
            send(
                exchange,
                !known
                    ? new Response(404, "not found\n")
                    : isRead ? endpoint.respond() : new Response(405, "GET only\n"));
          }
        });
  }

  private static void send(HttpExchange exchange, Response response) throws IOException {
    byte[] body = response.text().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(response.code(), -1);
      return;
    }
    exchange.sendResponseHeaders(response.code(), body.length);
    exchange.getResponseBody().write(body);
  }
}
