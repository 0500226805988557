package io.upm.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.upm.operations.CloneLookup;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** It is in this module, because that of the lookup has only the API of a Kubernetes client. */
class CloneLookupTest {
  private static final String EXPIRED =
      """
      {"apiVersion": "platform.upm.syntropycloud.io/v1alpha1", "kind": "Clone",
       "metadata": {"name": "dev", "namespace": "shop"}, "spec": {"unitSet": "orders"},
       "status": {"phase": "Expired", "message": "It has expired."}}
      """;

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  @AutoClose private final KubernetesClient client;

  CloneLookupTest() throws IOException {
    server.createContext("/", CloneLookupTest::answer);
    server.start();
    Config config = Config.empty();
    config.setMasterUrl("http://127.0.0.1:%d/".formatted(server.getAddress().getPort()));
    client = new KubernetesClientBuilder().withConfig(config).build();
  }

  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (path.endsWith("/namespaces/shop/clones/dev")) {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(EXPIRED.getBytes(UTF_8));
      } else {
        exchange.sendResponseHeaders(path.contains("/namespaces/shop/") ? 404 : 403, -1);
      }
    }
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void anExistingCloneSaysWhyItHasNoSet() {
    assertThat(in("shop").find("dev").orElseThrow().getSpec().unitSet()).isEqualTo("orders");
    assertThat(in("shop").missingSet("UnitSet", "dev"))
        .hasMessage("Clone dev has no server. It has expired.");
  }

  @Test
  void aMissingOrForbiddenCloneIsAbsent() {
    assertThat(in("shop").find("other")).isEmpty();
    assertThat(in("bank").find("dev")).isEmpty();
    assertThat(in("bank").missingSet("UnitSet", "dev"))
        .hasMessage(ViewException.notFound("UnitSet", "dev", "bank").getMessage());
  }

  private CloneLookup in(String namespace) {
    return new CloneLookup(new NamespaceReader(client, namespace));
  }
}
