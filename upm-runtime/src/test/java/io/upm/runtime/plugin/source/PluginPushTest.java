package io.upm.runtime.plugin.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests pushing to a registry that stores its blobs on another server. */
class PluginPushTest {
  private static final URI ASKED = URI.create("https://r.test/v2/a/blobs/uploads/");

  private final Queue<String> sent = new ConcurrentLinkedQueue<>();
  private HttpServer registry;
  private HttpServer store;

  @BeforeEach
  void serve() throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    registry = HttpServer.create(address, 0);
    store = HttpServer.create(address, 0);
    registry.createContext("/v2/", this::answer);
    store.createContext("/", exchange -> end(exchange, 201));
    registry.start();
    store.start();
  }

  @AfterEach
  void stop() {
    registry.stop(0);
    store.stop(0);
  }

  private static String host(HttpServer server) {
    return "localhost:" + server.getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    switch (exchange.getRequestMethod()) {
      case "HEAD" ->
          end(exchange, exchange.getRequestHeaders().containsKey("Authorization") ? 404 : 401);
      case "POST" -> {
        exchange
            .getResponseHeaders()
            .add("Location", "http://%s/upload?of=a".formatted(host(store)));
        end(exchange, 202);
      }
      default -> end(exchange, 201);
    }
  }

  private void end(HttpExchange exchange, int status) throws IOException {
    exchange.getRequestBody().readAllBytes();
    sent.add(
        "%s %s %s"
            .formatted(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                exchange.getRequestHeaders().getFirst("Authorization")));
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }

  @Test
  void sendsBlobsWhereTheRegistryWantsThemAndThePasswordOnlyToIt(@TempDir Path directory)
      throws Exception {
    Path zip = Files.write(directory.resolve("toy.zip"), new byte[] {1, 2, 3});
    String config = "{\"auths\": {\"%s\": {\"auth\": \"eDp5\"}}}".formatted(host(registry));
    var target = new PluginPush.Target("oci://" + host(registry) + "/a", config, true, List.of());

    assertThat(PluginPush.push(target, "1.0.0", List.of(zip))).contains("/a@sha256:");

    assertThat(sent)
        .contains("PUT /upload null", "PUT /v2/a/manifests/1.0.0 Basic eDp5")
        .doesNotContain("PUT /upload Basic eDp5");
  }

  @ParameterizedTest
  @CsvSource({
    "/v2/a/blobs/uploads/1?x=y, https://r.test/v2/a/blobs/uploads/1?x=y",
    "https://store.test/1?signed=2, https://store.test/1?signed=2",
    // A proxy terminates TLS, and the registry doesn't know that.
    "http://r.test/v2/a/blobs/uploads/1?x=y, https://r.test/v2/a/blobs/uploads/1?x=y"
  })
  void readsWhereToSend(String location, String where) throws IOException {
    assertThat(WebClient.uploadTarget(ASKED, location)).hasToString(where);
  }

  @Test
  void sendsNothingUnencryptedToAnotherServer() {
    assertThatThrownBy(() -> WebClient.uploadTarget(ASKED, "http://store.test/1"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("isn't encrypted");
  }
}
