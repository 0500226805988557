package io.upm.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.upm.api.http.HttpProxy;
import io.upm.link.client.LinkClient;
import io.upm.link.client.SecretLinkStore;
import io.upm.link.gateway.ApiServerClient;
import io.upm.link.gateway.KubernetesGateway;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.security.Security;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a link until the process is terminated. */
public final class LinkMain {
  private static final Logger LOG = LoggerFactory.getLogger(LinkMain.class);

  private LinkMain() {}

  public static void main(String[] arguments) throws InterruptedException {
    // By default, a failed lookup is cached for 10 s, which would delay the return after an outage.
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    Security.setProperty("networkaddress.cache.ttl", "5");
    HttpProxy.allowLoginForTunnels();
    try {
      start(LinkSettings.from(System.getenv()));
    } catch (IOException | RuntimeException e) {
      LOG.error("The link could not start: {}", e.getMessage());
      System.exit(1);
    }
    Thread.currentThread().join();
  }

  private static void start(LinkSettings settings) throws IOException {
    HttpServer health = HttpServer.create(new InetSocketAddress(settings.healthPort()), 0);
    var server = new ApiServerClient(ApiServerClient.configuration(settings.kubeconfig()));
    LinkClient link =
        LinkClient.start(
            new KubernetesGateway(server, settings.plans()),
            new SecretLinkStore(server, settings.namespace()),
            settings.timings(),
            System.getenv());
    Runtime.getRuntime().addShutdownHook(new Thread(link::close, "shutdown"));
    // A link without a hub is healthy: a restart wouldn't help, and an installation must not wait.
    health.createContext(
        "/healthz",
        exchange ->
            reply(
                exchange,
                link.isRunning() ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE,
                link.isRunning() ? "ok\n" : "The link has stopped.\n"));
    var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Gauge.builder("upm_link_connections", link::connections)
        .description("The replicas of the hub that the link is connected to.")
        .register(metrics);
    health.createContext(
        "/metrics", exchange -> reply(exchange, HttpURLConnection.HTTP_OK, metrics.scrape()));
    health.setExecutor(Thread::startVirtualThread);
    health.start();
    LOG.info(
        "The link {} has started. Its health port is {}.",
        LinkClient.version(),
        health.getAddress().getPort());
  }

  private static void reply(HttpExchange exchange, int status, String text) throws IOException {
    try (exchange) {
      byte[] body = text.getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
