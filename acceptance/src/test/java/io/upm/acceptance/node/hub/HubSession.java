package io.upm.acceptance.node.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;

/** One user's session with the REST API of the hub on the nodes. It outlasts the hub's Pods. */
final class HubSession implements AutoCloseable {
  private static final JsonMapper JSON = new JsonMapper();

  private final HttpClient http =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
  private final String address;
  private String cookie = "none=none";

  HubSession(Cluster cluster) {
    address = "http://" + serviceIn(cluster).getClusterIP();
  }

  static ServiceSpec serviceIn(Cluster cluster) {
    return cluster
        .client
        .services()
        .inNamespace("upm-system")
        .withName("upm-hub")
        .require()
        .getSpec();
  }

  /** Signs in with a login link, which also sets the password. */
  void signInAsAdmin(String password) {
    String link =
        new Tool("upm-system")
            .runOffline("hub", "open", "--print", "--address", address)
            .expect(0)
            .out()
            .strip();
    String token = link.substring(link.indexOf("token=") + "token=".length());
    send("POST", "/session/link", Map.of("token", token, "password", password));
  }

  JsonNode send(String method, String path, Map<String, ?> body) {
    try {
      HttpResponse<String> response = exchange(method, path, body);
      assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
      return JSON.readTree(response.body());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the status, or 0 if the hub doesn't answer. */
  int attempt(String method, String path, Map<String, ?> body) {
    try {
      return exchange(method, path, body).statusCode();
    } catch (IOException e) {
      return 0;
    }
  }

  private HttpResponse<String> exchange(String method, String path, Map<String, ?> body)
      throws IOException {
    var request =
        HttpRequest.newBuilder(URI.create(address + "/api/v1" + path))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(Duration.ofMinutes(1))
            .headers(
                "Content-Type", "application/json", "X-Requested-With", "test", "Cookie", cookie)
            .method(
                method,
                HttpRequest.BodyPublishers.ofString(
                    body.isEmpty() ? "" : JSON.writeValueAsString(body)));
    try {
      HttpResponse<String> response =
          http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      response.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.split(";", 2)[0]);
      return response;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
