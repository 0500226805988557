package io.upm.cli.hubclient;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.net.URI;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A request to the hub's REST API. */
public final class HubRequest {
  private final String method;
  private final String path;
  private final Map<String, String> query = new LinkedHashMap<>();
  private @Nullable Object body;
  private @Nullable String etag;
  private boolean repeatable = true;

  private HubRequest(String method, String template, Object[] segments) {
    this.method = method;
    this.path = template.formatted(Stream.of(segments).map(HubRequest::segment).toArray());
  }

  /** Each {@code %s} in the path stands for one segment, which is encoded. */
  public static HubRequest get(String path, Object... segments) {
    return new HubRequest("GET", path, segments);
  }

  public static HubRequest post(String path, Object... segments) {
    return new HubRequest("POST", path, segments);
  }

  public static HubRequest put(String path, Object... segments) {
    return new HubRequest("PUT", path, segments);
  }

  public static HubRequest patch(String path, Object... segments) {
    return new HubRequest("PATCH", path, segments);
  }

  public static HubRequest delete(String path, Object... segments) {
    return new HubRequest("DELETE", path, segments);
  }

  /** Adds a query parameter, unless its value is null. */
  public HubRequest query(String name, @Nullable Object value) {
    if (value != null) {
      query.put(name, value.toString());
    }
    return this;
  }

  public HubRequest dryRun() {
    return query("dryRun", true);
  }

  /** Sets the body: a map or a JSON node. */
  public HubRequest body(Object json) {
    this.body = json;
    return this;
  }

  /** Has the hub refuse the request if this item has been changed since it was read. */
  public HubRequest ifMatch(JsonNode item) {
    etag = item.path("etag").textValue();
    return this;
  }

  Optional<String> etag() {
    return Optional.ofNullable(etag);
  }

  /** Marks a write for which the hub ignores the Idempotency-Key, so it is never sent twice. */
  public HubRequest atMostOnce() {
    repeatable = false;
    return this;
  }

  String method() {
    return method;
  }

  Optional<Object> body() {
    return Optional.ofNullable(body);
  }

  boolean isRepeatable() {
    return repeatable;
  }

  boolean isWrite() {
    return !method.equals("GET") && !query.containsKey("dryRun");
  }

  URI at(URI hub) {
    String parameters =
        query.entrySet().stream()
            .map(parameter -> parameter.getKey() + "=" + encode(parameter.getValue()))
            .collect(Collectors.joining("&"));
    return URI.create(hub + "/api/v1" + path + (parameters.isEmpty() ? "" : "?" + parameters));
  }

  /** Refuses what a server would resolve to another path. */
  private static String segment(Object value) {
    String text = value.toString().strip();
    if (text.matches("\\.*|.*[/\\\\].*")) {
      throw new CliException(ExitCodes.USAGE, "\"%s\" is not a valid name".formatted(text));
    }
    return encode(text);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}
