package io.upm.operations.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpServer;
import io.upm.api.BackupStoreSpec;
import io.upm.api.http.HttpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class StoreProxyTest {
  private static final String ENDPOINT = "https://s3.example.com";

  @Test
  void theReaderSendsThePasswordOfTheProxy() throws IOException {
    var logins = new CopyOnWriteArrayList<String>();
    var server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            exchange -> {
              logins.add(
                  String.valueOf(exchange.getRequestHeaders().getFirst("Proxy-Authorization")));
              exchange.sendResponseHeaders(404, -1);
              exchange.close();
            });
    server.start();
    String url = "http://localhost:" + server.getAddress().getPort();
    var store =
        new JsonMapper()
            .convertValue(
                Map.of("bucket", "b", "endpoint", url, "proxy", url.replace("//", "//ann:p%40ss@")),
                BackupStoreSpec.class);
    try (var reader =
        new BucketReader(
            store,
            url,
            Map.of("accessKey", "a", "secretKey", "s"),
            Map.of(),
            BucketLimits.DEFAULT)) {
      assertThat(reader.read("key")).isEmpty();
    } finally {
      server.stop(0);
    }

    assertThat(logins).containsExactly("Basic YW5uOnBAc3M=");
  }

  @Test
  void theEnvironmentOverridesTheProxyOfTheStore() {
    assertThat(proxy(ENDPOINT, Map.of())).contains("cluster");
    assertThat(proxy(ENDPOINT, Map.of("https_proxy", "office:8080"))).contains("office");
    assertThat(proxy(ENDPOINT, Map.of("NO_PROXY", "a, .example.com"))).isEmpty();
    assertThat(proxy("https://localhost:9000", Map.of("HTTPS_PROXY", "office:8080"))).isEmpty();
  }

  private static Optional<String> proxy(String endpoint, Map<String, String> environment) {
    var store =
        new JsonMapper()
            .convertValue(
                Map.of("bucket", "b", "endpoint", ENDPOINT, "proxy", "http://cluster:3128"),
                BackupStoreSpec.class);
    return StoreProxy.find(store, endpoint, URI.create(endpoint), environment).map(HttpProxy::host);
  }
}
