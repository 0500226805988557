package io.upm.plugin.elasticsearch.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Sends requests to one server. It uses the JDK's connections, because Elastic's client refuses
 * OpenSearch and other major versions, and its low-level client doesn't fit the agent's memory
 * budget.
 */
public record RestApi(
    String address,
    Optional<SSLSocketFactory> tls,
    Optional<Password> authorization,
    Duration timeout) {
  /** A parsed response takes about ten times its size, and the agent's heap is small. */
  private static final int MAX_RESPONSE_BYTES =
      (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 32);

  private static final int CONNECT_TIMEOUT_MILLIS = 2000;

  public RestApi(String address, Optional<SSLSocketFactory> tls) {
    this(address, tls, Optional.empty(), Duration.ofSeconds(20));
  }

  /** Escapes a user's text for one segment of a path. */
  public static String encodeSegment(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  public RestApi withBasicAuth(String user, Password password) {
    String header =
        "Basic "
            + Base64.getEncoder().encodeToString((user + ":" + password.reveal()).getBytes(UTF_8));
    return new RestApi(address, tls, Optional.of(Password.of(header)), timeout);
  }

  public RestApi withTimeout(Duration limit) {
    return new RestApi(address, tls, authorization, limit);
  }

  public JsonValue get(String path) {
    return send("GET", path).requireSuccess();
  }

  public JsonValue put(String path, Map<String, ?> body) {
    return send("PUT", path, body).requireSuccess();
  }

  public void deleteIfExists(String path) {
    RestResponse response = send("DELETE", path);
    if (!response.isNotFound()) {
      response.requireSuccess();
    }
  }

  public RestResponse send(String method, String path) {
    return send(method, path, Map.of());
  }

  public RestResponse send(String method, String path, Map<String, ?> body) {
    try {
      HttpURLConnection connection = open(method, path);
      if (!body.isEmpty()) {
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        try (var out = connection.getOutputStream()) {
          out.write(JsonValue.write(body).getBytes(UTF_8));
        }
      }
      return read(connection);
    } catch (IOException e) {
      throw PluginException.retryable(
          "The server is unreachable: "
              + NetworkFailure.sentence(e).orElse(String.valueOf(e.getMessage())),
          e);
    }
  }

  private HttpURLConnection open(String method, String path) throws IOException {
    URI uri = URI.create((tls.isPresent() ? "https://" : "http://") + address + path);
    var connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    if (connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls.orElseThrow());
      // ServerTrust has already identified the server by its certificate.
      secure.setHostnameVerifier((_, _) -> true);
    }
    connection.setRequestMethod(method);
    connection.setInstanceFollowRedirects(false);
    connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
    connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
    connection.setRequestProperty("Accept", "application/json");
    authorization.ifPresent(
        header -> connection.setRequestProperty("Authorization", header.reveal()));
    return connection;
  }

  private static RestResponse read(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    try (InputStream in =
        status < HttpURLConnection.HTTP_BAD_REQUEST
            ? connection.getInputStream()
            : connection.getErrorStream()) {
      byte[] bytes = in == null ? new byte[0] : in.readNBytes(MAX_RESPONSE_BYTES + 1);
      if (bytes.length > MAX_RESPONSE_BYTES) {
        throw PluginException.retryable(
            "The response to %s exceeds %s bytes."
                .formatted(connection.getURL().getPath(), MAX_RESPONSE_BYTES),
            null);
      }
      return new RestResponse(status, new String(bytes, UTF_8));
    }
  }
}
