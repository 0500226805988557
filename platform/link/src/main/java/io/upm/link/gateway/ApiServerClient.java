package io.upm.link.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.upm.link.FeedItem;
import io.upm.link.GatewayResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/** Sends HTTP requests to the API server with the process's own credentials. */
public final class ApiServerClient implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
  private static final Path TOKEN_FILE = Path.of(Config.KUBERNETES_SERVICE_ACCOUNT_TOKEN_PATH);

  private final Config config;
  private final HttpClient http;

  public ApiServerClient(Config config) {
    this.config = config;
    try {
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(SSLUtils.keyManagers(config), SSLUtils.trustManagers(config), null);
      // With HTTP/2, a log that nobody reads would use up the window of the shared connection.
      this.http =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .proxy(HttpClient.Builder.NO_PROXY)
              .sslContext(tls)
              .executor(Thread::startVirtualThread)
              .connectTimeout(CONNECT_TIMEOUT)
              .build();
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(
          "the credentials for the API server can't be read: " + e.getMessage(), e);
    }
  }

  /** Returns the settings of a kubeconfig file, or else those of the Pod's service account. */
  public static Config configuration(Optional<Path> kubeconfig) {
    return kubeconfig
        .map(file -> Config.fromKubeconfig(file.toFile()))
        .orElseGet(() -> Config.autoConfigure(null));
  }

  /**
   * @param timeout how long to wait for the response's headers
   */
  HttpRequest.Builder request(String path, Duration timeout) throws IOException {
    var request =
        HttpRequest.newBuilder(URI.create(config.getMasterUrl().replaceFirst("/$", "") + path))
            .timeout(timeout);
    token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
    return request;
  }

  GatewayResponse send(HttpRequest.Builder request) throws IOException {
    try {
      HttpResponse<InputStream> response =
          http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      return new GatewayResponse(
          response.statusCode(),
          response.body(),
          response.headers().allValues("Warning").stream()
              .map(ApiServerClient::warningText)
              .toList());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the request was interrupted");
    } catch (IOException e) {
      throw new IOException(
          "the API server doesn't answer (%s)"
              .formatted(Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName())),
          e);
    }
  }

  /** The header has the form {@code 299 - "text"}. Its UTF-8 arrives as one character per byte. */
  private static String warningText(String header) {
    return new String(header.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
        .replaceFirst("^\\d+ \\S+ \"(.*)\"$", "$1")
        .replaceAll("\\\\(.)", "$1");
  }

  public GatewayResponse get(String path, Duration timeout) throws IOException {
    return send(request(path, timeout));
  }

  public GatewayResponse mergePatch(String path, JsonNode patch, Duration timeout)
      throws IOException {
    return send(
        request(path, timeout)
            .header("Content-Type", "application/merge-patch+json")
            .method("PATCH", HttpRequest.BodyPublishers.ofString(patch.toString())));
  }

  public Optional<JsonNode> findSecret(String namespace, String name) throws IOException {
    return find("/api/v1/namespaces/%s/secrets/%s".formatted(namespace, name));
  }

  /** Returns the entries of a Secret as text. */
  public static Map<String, String> decodeSecret(JsonNode secret) {
    return secret
        .path("data")
        .propertyStream()
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                entry ->
                    new String(
                        Base64.getDecoder().decode(entry.getValue().asText()),
                        StandardCharsets.UTF_8)));
  }

  /** Returns the UID of the namespace kube-system, which is the usual id of a cluster. */
  public String clusterUid() throws IOException {
    return find("/api/v1/namespaces/kube-system")
        .map(namespace -> namespace.at("/metadata/uid").asText())
        .orElse("");
  }

  private Optional<JsonNode> find(String path) throws IOException {
    try (GatewayResponse response = get(path, READ_TIMEOUT)) {
      byte[] body = response.bytes();
      if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      if (!response.succeeded()) {
        throw new IOException(
            "the API server answered with status %d for %s".formatted(response.status(), path));
      }
      return Optional.of(FeedItem.JSON.readTree(body));
    }
  }

  /** The kubelet rotates a service account's token, so it is read each time. */
  private Optional<String> token() throws IOException {
    if (config.getOauthToken() != null) {
      return Optional.of(config.getOauthToken());
    }
    return config.getFile() == null
            && config.getAutoOAuthToken() != null
            && Files.exists(TOKEN_FILE)
        ? Optional.of(Files.readString(TOKEN_FILE).strip())
        : Optional.ofNullable(config.getAutoOAuthToken());
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
