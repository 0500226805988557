package io.upm.hub.recorded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.upm.api.ApiServerJsonFactory;
import io.upm.hub.api.HubJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;

/** The tests' own client of the API server. It shares no code with the gateway that they test. */
public final class DirectApiServer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final int MAX_RETRIES = 300;
  private static final JsonMapper JSON = new JsonMapper(new ApiServerJsonFactory());

  /** A response of any status. */
  public record Answer(int status, JsonNode body) {
    /** Returns the body, or throws if the request failed. */
    public JsonNode orThrow() {
      if (status / 100 != 2) {
        throw new IllegalStateException("the API server answered " + status + ": " + body);
      }
      return body;
    }
  }

  private final Config config;
  private final HttpClient http;

  DirectApiServer(Config config) throws IOException {
    this.config = config;
    try {
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(SSLUtils.keyManagers(config), SSLUtils.trustManagers(config), null);
      http =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .proxy(HttpClient.Builder.NO_PROXY)
              .sslContext(tls)
              .build();
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  Config config() {
    return config;
  }

  public Answer get(String path) {
    return send("GET", path, "", List.of());
  }

  public Answer post(String path, JsonNode object) {
    return send("POST", path, object.toString(), List.of("Content-Type", "application/json"));
  }

  public Answer put(String path, JsonNode object) {
    return send("PUT", path, object.toString(), List.of("Content-Type", "application/json"));
  }

  /** Sends a JSON merge patch. */
  public Answer patch(String path, String patch) {
    return send("PATCH", path, patch, List.of("Content-Type", "application/merge-patch+json"));
  }

  /** Applies YAML or JSON server-side. */
  public JsonNode apply(String path, String manifest) {
    return send(
            "PATCH",
            path + "?fieldManager=upm-up&force=true",
            manifest,
            List.of("Content-Type", "application/apply-patch+yaml"))
        .orThrow();
  }

  /** Without a grace period, because no kubelet would end a Pod. */
  public Answer delete(String path) {
    return send("DELETE", path + "?gracePeriodSeconds=0", "", List.of());
  }

  /**
   * Sends any request, and repeats it while the API server asks for that.
   *
   * @param headers names and values in turn
   */
  public Answer send(String method, String path, String body, List<String> headers) {
    var request =
        HttpRequest.newBuilder(URI.create(config.getMasterUrl()).resolve(path))
            .timeout(TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    for (int index = 0; index < headers.size(); index += 2) {
      request.header(headers.get(index), headers.get(index + 1));
    }
    try {
      var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      // The API server asks for this while it fills the cache of a new CRD.
      for (int retry = 0; response.statusCode() == 429 && retry < MAX_RETRIES; retry++) {
        Thread.sleep(RETRY_DELAY);
        response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      }
      return new Answer(
          response.statusCode(),
          response.body().startsWith("{")
              ? JSON.readTree(response.body())
              : HubJson.object().put("message", response.body()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
