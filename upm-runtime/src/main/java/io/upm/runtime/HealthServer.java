package io.upm.runtime;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** The plain HTTP server for {@code /healthz}, {@code /readyz} and {@code /metrics}. */
final class HealthServer implements AutoCloseable {
  private static final String TEXT = "text/plain; charset=utf-8";

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * Binds the port and starts the server.
   *
   * @param livenessFailure why the process should be restarted; empty if it is healthy
   * @param readinessFailure why it is not ready; empty if it is
   * @param metrics the metrics in Prometheus' text format
   */
  HealthServer(
      int port,
      Supplier<Optional<String>> livenessFailure,
      Supplier<Optional<String>> readinessFailure,
      Supplier<String> metrics) {
    try {
      server = HttpServer.create(new InetSocketAddress(port), 0);
    } catch (IOException e) {
      throw new UncheckedIOException("the metrics port " + port + " can't be bound", e);
    }
    server.setExecutor(threads);
    server.createContext("/healthz", exchange -> health(exchange, livenessFailure.get()));
    server.createContext("/readyz", exchange -> health(exchange, readinessFailure.get()));
    server.createContext(
        "/metrics", exchange -> respond(exchange, 200, "text/plain; version=0.0.4", metrics.get()));
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.close();
  }

  private static void health(HttpExchange exchange, Optional<String> failure) throws IOException {
    respond(exchange, failure.isEmpty() ? 200 : 503, TEXT, failure.orElse("ok"));
  }

  private static void respond(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    try (exchange) {
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }
}
