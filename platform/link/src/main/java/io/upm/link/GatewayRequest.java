package io.upm.link;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/**
 * A request to a cluster. One for the API server can't be constructed without a user.
 *
 * @param path for {@link Kind#API}, the escaped path with its query; for {@link Kind#METRICS},
 *     {@code NAMESPACE/POD}
 * @param body JSON, or empty
 */
public record GatewayRequest(
    Kind kind,
    @Nullable ImpersonatedUser user,
    String method,
    String path,
    String contentType,
    String body) {
  public static final String JSON = "application/json";

  /**
   * What is requested. Only the first two concern a user; the hub filters the results of the
   * others.
   */
  public enum Kind {
    /** A request to the API server as the user. */
    API,
    /**
     * A SubjectAccessReview of the user. The body has its resource attributes, and the answer is
     * {@code true} or {@code false}.
     */
    REVIEW,
    /** A plan from the runtime. */
    PLAN,
    /** The metrics of an agent. */
    METRICS,
    /** An endless stream of {@link FeedItem}s, one per line. */
    FEED
  }

  public GatewayRequest {
    if (user == null && (kind == Kind.API || kind == Kind.REVIEW)) {
      throw new IllegalArgumentException("a request to the API server needs a user");
    }
  }

  public static GatewayRequest get(ImpersonatedUser user, String path) {
    return new GatewayRequest(Kind.API, user, "GET", path, "", "");
  }

  public static GatewayRequest review(ImpersonatedUser user, JsonNode attributes) {
    return new GatewayRequest(Kind.REVIEW, user, "POST", "", JSON, attributes.toString());
  }

  public static GatewayRequest plan(JsonNode body) {
    return new GatewayRequest(Kind.PLAN, null, "POST", "", JSON, body.toString());
  }

  public static GatewayRequest metrics(String namespace, String pod) {
    return new GatewayRequest(Kind.METRICS, null, "GET", namespace + "/" + pod, "", "");
  }

  public static GatewayRequest feed() {
    return new GatewayRequest(Kind.FEED, null, "GET", "", "", "");
  }

  /** The body may be a Secret. */
  @Override
  public String toString() {
    return "%s %s %s".formatted(kind, method, path);
  }
}
