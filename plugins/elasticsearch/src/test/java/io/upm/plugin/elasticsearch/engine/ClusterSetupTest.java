package io.upm.plugin.elasticsearch.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.upm.plugin.elasticsearch.SampleNode;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSetupTest {
  private final List<String> steps = new CopyOnWriteArrayList<>();
  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final ClusterSetup setup;

  ClusterSetupTest(@TempDir Path root) throws IOException {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            steps.add(exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"acknowledged\": true}".getBytes(UTF_8));
          }
        });
    server.start();
    setup =
        new ClusterSetup(
            new NodeFiles(SampleNode.at(root, "cluster", Map.of())),
            new RestApi("127.0.0.1:" + server.getAddress().getPort(), Optional.empty()),
            _ -> Optional.empty(),
            () -> steps.add("parameters"));
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  /** On a nearly full disk, the security index stays unassigned until the watermarks are raised. */
  @Test
  void masterAppliesTheParametersBeforeItUsesTheSecurityIndex() {
    assertThat(setup.advance(new LocalClusterState("uuid", "search-0", 1), Map.of())).isEmpty();

    assertThat(steps)
        .containsExactly("parameters", "DELETE /_security/user/elastic", "PUT /_cluster/settings");
  }

  /** A restore that the master still runs would replace the settings. */
  @Test
  void otherNodesApplyNothingDuringTheSetup() {
    assertThat(setup.advance(new LocalClusterState("uuid", "search-1", 1), Map.of()))
        .contains("search-1 is setting up the cluster");

    assertThat(steps).isEmpty();
  }
}
