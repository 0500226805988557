package io.upm.link.gateway;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.ObjectLimits;
import io.upm.link.FeedItem;
import io.upm.link.GatewayResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists and watches one kind in all namespaces, and keeps no objects. */
final class ResourceWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceWatch.class);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration WATCH_DURATION = Duration.ofMinutes(4);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final int PAGE_SIZE = 100;

  /** Receives the objects. Each is identified by {@link ObjectFacts#key}. */
  interface Listener {
    void changed(JsonNode object);

    void removed(JsonNode object);

    /** Whether the existing objects matter, and not only later changes. */
    boolean needsList();

    /** A list is complete, and any other object is gone. */
    void listed(Set<String> keys);
  }

  private final ApiServerClient server;
  private final String path;
  private final Listener listener;
  private final Thread thread;
  private volatile boolean synced;
  private volatile boolean closed;
  private volatile @Nullable GatewayResponse stream;
  private String resourceVersion = "";
  private String lastFailure = "";

  ResourceWatch(ApiServerClient server, String apiVersion, String plural, Listener listener) {
    this.server = server;
    this.path = "/apis/%s/%s".formatted(apiVersion, plural);
    this.listener = listener;
    this.thread = Thread.ofVirtual().name("watch-" + plural).unstarted(this::run);
  }

  ResourceWatch start() {
    thread.start();
    return this;
  }

  /** Whether the first list is complete. */
  boolean synced() {
    return synced;
  }

  /** Drops the connection, which may be dead without any error. The watch resumes where it was. */
  void reconnect() {
    Optional.ofNullable(stream).ifPresent(GatewayResponse::close);
  }

  private void run() {
    try {
      while (!closed) {
        try {
          if (resourceVersion.isEmpty()) {
            list();
          }
          watch();
          lastFailure = "";
        } catch (IOException | RuntimeException e) {
          if (!closed && !e.toString().equals(lastFailure)) {
            LOG.warn("The watch of {} failed, and is retried: {}", path, e.getMessage());
          }
          lastFailure = e.toString();
          Thread.sleep(RETRY_DELAY);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void list() throws IOException {
    var keys = new HashSet<String>();
    JsonNode metadata = FeedItem.JSON.createObjectNode();
    do {
      String query =
          "?limit=%d&continue=%s"
              .formatted(
                  listener.needsList() ? PAGE_SIZE : 1,
                  URLEncoder.encode(metadata.path("continue").asText(), StandardCharsets.UTF_8));
      try (GatewayResponse response = open(query)) {
        metadata = readPage(response.body(), keys);
      }
    } while (listener.needsList() && !metadata.path("continue").asText().isEmpty());
    resourceVersion = metadata.path("resourceVersion").asText();
    synced = true;
    listener.listed(keys);
  }

  /**
   * Holds one object at a time, because a page of large ones exceeds the heap. Returns its
   * metadata.
   */
  private JsonNode readPage(InputStream body, Set<String> keys) throws IOException {
    JsonNode metadata = FeedItem.JSON.createObjectNode();
    try (JsonParser parser = FeedItem.JSON.createParser(body)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String field = parser.currentName();
        if (parser.nextToken() == JsonToken.START_ARRAY && field.equals("items")) {
          while (parser.nextToken() == JsonToken.START_OBJECT) {
            JsonNode object = parser.readValueAsTree();
            keys.add(ObjectFacts.key(object));
            deliver(object);
          }
        } else if (field.equals("metadata")) {
          metadata = parser.readValueAsTree();
        } else {
          parser.skipChildren();
        }
      }
    }
    return metadata;
  }

  private void watch() throws IOException {
    String query =
        "?watch=true&allowWatchBookmarks=true&timeoutSeconds=%d&resourceVersion=%s"
            .formatted(WATCH_DURATION.toSeconds(), resourceVersion);
    try (GatewayResponse response = open(query);
        var lines =
            new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode event = FeedItem.JSON.readTree(line);
        JsonNode object = event.path("object");
        switch (event.path("type").asText()) {
          case "ADDED", "MODIFIED" -> deliver(object);
          case "DELETED" -> listener.removed(object);
          default -> {}
        }
        // An error, such as an expired version, has none, so the kind is listed again.
        resourceVersion = object.at("/metadata/resourceVersion").asText();
        if (resourceVersion.isEmpty()) {
          return;
        }
      }
    }
  }

  /** An object beyond the limits keeps its row, so that a user can find and delete it. */
  private void deliver(JsonNode object) {
    ObjectLimits.whyUnreadable(object).ifPresent(LOG::warn);
    try {
      listener.changed(object);
    } catch (RuntimeException e) {
      LOG.warn("Object {} of {} can't be read, and is skipped", ObjectFacts.key(object), path, e);
    }
  }

  private GatewayResponse open(String query) throws IOException {
    GatewayResponse response = server.get(path + query, REQUEST_TIMEOUT);
    if (!response.succeeded()) {
      response.close();
      resourceVersion = "";
      if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
        // The CRD is not installed, so there are no objects.
        synced = true;
        listener.listed(Set.of());
      }
      throw new IOException("the API server answered with status " + response.status());
    }
    stream = response;
    CompletableFuture.delayedExecutor(
            WATCH_DURATION.plus(REQUEST_TIMEOUT).toSeconds(), TimeUnit.SECONDS)
        .execute(response::close);
    return response;
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    reconnect();
  }
}
