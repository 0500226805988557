package io.upm.link.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.link.FeedItem;
import io.upm.link.GatewayResponse;
import io.upm.link.gateway.ApiServerClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Keeps the credentials in the Secret {@code upm-link}, and the status in its annotations. */
public final class SecretLinkStore implements LinkStore {
  private static final String NAME = "upm-link";
  private static final String ANNOTATION = "link." + Names.GROUP + "/";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ApiServerClient server;
  private final String namespace;

  public SecretLinkStore(ApiServerClient server, String namespace) {
    this.server = server;
    this.namespace = namespace;
  }

  @Override
  public Optional<Entry> read() throws IOException {
    Optional<JsonNode> found = server.findSecret(namespace, NAME);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> data = ApiServerClient.decodeSecret(found.get());
    JsonNode annotations = found.get().at("/metadata/annotations");
    return Optional.of(
        new Entry(
            new LinkCredentials(
                data.getOrDefault("hub", "").strip(),
                data.getOrDefault("ca.crt", "").strip(),
                data.getOrDefault("token", "").strip(),
                data.getOrDefault("key", "").strip(),
                data.getOrDefault("next-key", "").strip()),
            new LinkStatus(
                annotations.path(ANNOTATION + "state").asText(),
                annotations.path(ANNOTATION + "message").asText(),
                annotations.path(ANNOTATION + "cluster").asText()),
            found.get().at("/metadata/resourceVersion").asText()));
  }

  @Override
  public boolean replace(Entry entry) throws IOException {
    ObjectNode patch = FeedItem.JSON.createObjectNode();
    patch
        .putObject("metadata")
        .put("resourceVersion", entry.revision())
        .putObject("annotations")
        .put(ANNOTATION + "state", orNull(entry.status().state()))
        .put(ANNOTATION + "message", orNull(entry.status().message()))
        .put(ANNOTATION + "cluster", orNull(entry.status().cluster()));
    patch
        .putObject("data")
        .put("token", orNull(encode(entry.credentials().token())))
        .put("key", orNull(encode(entry.credentials().key())))
        .put("next-key", orNull(encode(entry.credentials().nextKey())));
    try (GatewayResponse response =
        server.mergePatch(
            "/api/v1/namespaces/%s/secrets/%s".formatted(namespace, NAME), patch, TIMEOUT)) {
      response.bytes();
      if (!response.succeeded() && response.status() != HttpURLConnection.HTTP_CONFLICT) {
        throw new IOException(
            "the API server refuses to change Secret %s with status %d"
                .formatted(NAME, response.status()));
      }
      return response.succeeded();
    }
  }

  @Override
  public String clusterUid() throws IOException {
    return server.clusterUid();
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  /** In a merge patch, null removes a field. */
  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
