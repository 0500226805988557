package io.upm.agent.http;

import io.upm.agent.http.ProbeServer.Response;
import io.upm.agent.report.Status;
import io.upm.agent.report.StatusHolder;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Serves {@code /livez}, {@code /readyz} and {@code /metrics} over plain HTTP, for the kubelet and
 * Prometheus.
 */
public final class HttpEndpoints implements AutoCloseable {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final Response OK = new Response(200, "ok\n");

  private final ProbeServer server;

  private HttpEndpoints(ProbeServer server) {
    this.server = server;
  }

  /**
   * Starts the server.
   *
   * @param port port on all addresses; 0 for any free port
   * @param facts supplies the values for each scrape
   */
  public static HttpEndpoints start(StatusHolder board, int port, Supplier<Metrics.Snapshot> facts)
      throws IOException {
    return new HttpEndpoints(
        ProbeServer.start(
            port,
            REQUEST_TIMEOUT,
            Map.of(
                "/livez",
                () -> OK,
                "/readyz",
                () -> readiness(board.latest().value()),
                "/metrics",
                () -> new Response(200, Metrics.text(facts.get())))));
  }

  public int port() {
    return server.port();
  }

  @Override
  public void close() {
    server.close();
  }

  private static Response readiness(Status status) {
    return status.ready() ? OK : new Response(503, status.reason() + "\n");
  }
}
