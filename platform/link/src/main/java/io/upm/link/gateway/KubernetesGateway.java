package io.upm.link.gateway;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.link.ClusterGateway;
import io.upm.link.FeedItem;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import io.upm.link.ImpersonatedUser;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** The gateway to the API server of the cluster that this process runs in. */
public final class KubernetesGateway implements ClusterGateway, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration METRICS_TIMEOUT = Duration.ofSeconds(5);

  /** The plan of a plugin upgrade downloads the plugin. */
  private static final Duration PLAN_TIMEOUT = Duration.ofSeconds(60);

  private static final int AGENT_HTTP_PORT = 2215;

  /**
   * Where the runtime serves plans.
   *
   * @param service {@code NAMESPACE/SERVICE:PORT}
   * @param tokenFile a service account token with the runtime's audience
   */
  public record PlanEndpoint(String service, Path tokenFile) {}

  private final ApiServerClient server;
  private final Optional<PlanEndpoint> plans;
  private final FleetWatch watch;

  public KubernetesGateway(ApiServerClient server, Optional<PlanEndpoint> plans) {
    this.server = server;
    this.plans = plans;
    this.watch = FleetWatch.start(server);
  }

  @Override
  public GatewayResponse send(GatewayRequest request) throws IOException {
    return switch (request.kind()) {
      case API -> impersonate(request, Objects.requireNonNull(request.user()));
      case REVIEW -> review(request, Objects.requireNonNull(request.user()));
      case PLAN -> plan(request);
      case METRICS -> metrics(request.path());
      case FEED -> new GatewayResponse(HttpURLConnection.HTTP_OK, watch.subscribe());
    };
  }

  private GatewayResponse impersonate(GatewayRequest request, ImpersonatedUser user)
      throws IOException {
    if (!AllowedPaths.allows(request.method(), request.path())) {
      return refusal(request);
    }
    HttpRequest.Builder builder =
        server.request(request.path(), TIMEOUT).header("Impersonate-User", user.clusterName());
    user.clusterGroups().forEach(group -> builder.header("Impersonate-Group", group));
    if (user.approval() != null) {
      builder.header(
          "Impersonate-Extra-" + ImpersonatedUser.TICKET_EXTRA.replace("/", "%2F"),
          String.valueOf(user.approval().ticket()));
    }
    return server.send(withBody(builder, request.method(), request.contentType(), request.body()));
  }

  private GatewayResponse review(GatewayRequest request, ImpersonatedUser user) throws IOException {
    ObjectNode review =
        FeedItem.JSON
            .createObjectNode()
            .put("apiVersion", "authorization.k8s.io/v1")
            .put("kind", "SubjectAccessReview");
    ObjectNode spec = review.putObject("spec").put("user", user.clusterName());
    // The API server adds this group to every impersonated user.
    user.clusterGroups().forEach(spec.putArray("groups").add("system:authenticated")::add);
    spec.set("resourceAttributes", FeedItem.JSON.readTree(request.body()));
    HttpRequest.Builder builder =
        server.request("/apis/authorization.k8s.io/v1/subjectaccessreviews", TIMEOUT);
    try (GatewayResponse response =
        server.send(withBody(builder, "POST", GatewayRequest.JSON, review.toString()))) {
      String answer = response.text();
      return GatewayResponse.of(
          response.status(),
          response.succeeded()
              ? String.valueOf(FeedItem.JSON.readTree(answer).at("/status/allowed").asBoolean())
              : answer);
    }
  }

  /** The API server's proxy removes the header Authorization, so the token has one of its own. */
  private GatewayResponse plan(GatewayRequest request) throws IOException {
    if (plans.isEmpty()) {
      return GatewayResponse.of(HttpURLConnection.HTTP_UNAVAILABLE, "UPM_PLAN_SERVICE is not set");
    }
    String[] service = plans.get().service().split("/", 2);
    HttpRequest.Builder builder =
        server
            .request(
                "/api/v1/namespaces/%s/services/https:%s/proxy/plan"
                    .formatted(service[0], service[1]),
                PLAN_TIMEOUT)
            .header(
                "Upm-Authorization", "Bearer " + Files.readString(plans.get().tokenFile()).strip());
    return server.send(withBody(builder, "POST", GatewayRequest.JSON, request.body()));
  }

  private GatewayResponse metrics(String pod) throws IOException {
    if (!AllowedPaths.isPod(pod)) {
      return GatewayResponse.of(HttpURLConnection.HTTP_NOT_FOUND, "");
    }
    return server.get(
        "/api/v1/namespaces/%s:%d/proxy/metrics"
            .formatted(pod.replace("/", "/pods/"), AGENT_HTTP_PORT),
        METRICS_TIMEOUT);
  }

  private static HttpRequest.Builder withBody(
      HttpRequest.Builder builder, String method, String contentType, String body) {
    return body.isEmpty()
        ? builder.method(method, HttpRequest.BodyPublishers.noBody())
        : builder
            .header("Content-Type", contentType)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
  }

  private static GatewayResponse refusal(GatewayRequest request) {
    int status = HttpURLConnection.HTTP_FORBIDDEN;
    return GatewayResponse.of(
        status,
        FeedItem.JSON
            .createObjectNode()
            .put("apiVersion", "v1")
            .put("kind", "Status")
            .put("code", status)
            .put(
                "message",
                "the gateway doesn't pass on %s %s".formatted(request.method(), request.path()))
            .toString());
  }

  @Override
  public void close() {
    watch.close();
  }
}
