package io.upm.hub.fleet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.ApiServerJsonFactory;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubPermission;
import io.upm.link.AnswerLimits;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import io.upm.link.ImpersonatedUser;
import io.upm.operations.NamespaceReader;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A cluster as one user sees it. Every request impersonates that user. */
public record UserCluster(FleetCluster cluster, Caller caller) {
  private static final JsonMapper API_SERVER_JSON =
      JsonMapper.builder(new ApiServerJsonFactory())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /** A group whose name can't be impersonated is left out, which can only take rights away. */
  static ImpersonatedUser identity(String name, List<String> groups) {
    if (!ImpersonatedUser.isValid(name)) {
      throw new ApiProblem(
          ApiProblem.Reason.FORBIDDEN,
          "The user name %s can't be used in Kubernetes. It must be printable ASCII."
              .formatted(name));
    }
    return new ImpersonatedUser(name, groups.stream().filter(ImpersonatedUser::isValid).toList());
  }

  private ImpersonatedUser impersonated() {
    ImpersonatedUser user = identity(caller.name(), caller.groups());
    Caller.Approval approval = caller.approval();
    return approval == null
        ? user
        : new ImpersonatedUser(
            user.name(),
            user.groups(),
            new ImpersonatedUser.Approval(approval.ticket(), approval.projectsIn(name())));
  }

  public String name() {
    return cluster.name();
  }

  public boolean may(HubPermission permission, String project) {
    return cluster.reviews().allows(caller, permission, project);
  }

  public void requireReachable() {
    String outage = cluster.reachability().outage();
    if (outage != null) {
      throw unavailable(outage);
    }
  }

  /** Sends a request, and returns the answer whatever its status is. */
  public GatewayResponse send(String method, String path, String contentType, String body) {
    requireReachable();
    try {
      return cluster
          .gateway()
          .send(
              new GatewayRequest(
                  GatewayRequest.Kind.API, impersonated(), method, path, contentType, body));
    } catch (IOException e) {
      boolean write = !method.equals("GET") && !path.contains("dryRun=");
      throw unavailable(
          write
              ? e.getMessage() + ". The change may have been made, so check before you repeat it"
              : e.getMessage());
    }
  }

  /** Opens a stream, such as a log. */
  public GatewayResponse open(String path) {
    GatewayResponse response = send("GET", path, "", "");
    if (!response.succeeded()) {
      throw KubernetesErrors.toProblem(response.status(), text(response), Map.of());
    }
    return response;
  }

  /** Reads and closes a response. */
  public String text(GatewayResponse response) {
    try (response) {
      return response.text();
    } catch (AnswerLimits.TooLargeException e) {
      throw new ApiProblem(
          ApiProblem.Reason.TOO_LARGE,
          "The hub can't read these objects of cluster %s, because %s. Delete some, or use kubectl or upm."
              .formatted(name(), e.getMessage()));
    } catch (IOException e) {
      throw unavailable(e.getMessage());
    }
  }

  public Optional<JsonNode> findJson(String path) {
    GatewayResponse response = send("GET", path, "", "");
    String body = text(response);
    if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
      return Optional.empty();
    }
    if (!response.succeeded()) {
      throw KubernetesErrors.toProblem(response.status(), body, Map.of());
    }
    return Optional.of(parse(body));
  }

  public <T extends HasMetadata> Optional<T> find(Class<T> type, String namespace, String name) {
    return findJson(ResourcePath.of(type).object(namespace, name)).map(json -> convert(json, type));
  }

  public <T extends HasMetadata> T require(Class<T> type, String namespace, String name) {
    return find(type, namespace, name)
        .orElseThrow(() -> ApiProblem.notFound(HasMetadata.getKind(type), name));
  }

  /** Returns nothing if the kind's CRD is not installed. */
  public List<JsonNode> listJson(String path) {
    return findJson(path).map(list -> list.path("items").valueStream().toList()).orElse(List.of());
  }

  public <T extends HasMetadata> List<T> list(Class<T> type, String namespace) {
    return listJson(ResourcePath.of(type).collection(namespace)).stream()
        .map(json -> convert(json, type))
        .toList();
  }

  /**
   * Returns a client for the readers of {@code upm-operations}. It holds no resources, and can't
   * watch.
   */
  public KubernetesClient client() {
    return GatewayHttpClient.clientFor(this);
  }

  public NamespaceReader reader(String project) {
    return new NamespaceReader(client(), ResourcePath.requireName("Project", project));
  }

  public static <T> T convert(JsonNode json, Class<T> type) {
    return GatewayHttpClient.SERIALIZATION.convertValue(json, type);
  }

  public static ObjectNode toJson(Object value) {
    return GatewayHttpClient.SERIALIZATION.convertValue(value, ObjectNode.class);
  }

  JsonNode parse(String body) {
    try {
      return API_SERVER_JSON.readTree(body);
    } catch (JsonProcessingException e) {
      throw new ApiProblem(
          ApiProblem.Reason.CLUSTER_UNAVAILABLE,
          "Cluster %s answered, but its answer is not JSON. Check for a proxy in front of its API server."
              .formatted(name()));
    }
  }

  private ApiProblem unavailable(@Nullable String cause) {
    return new ApiProblem(
        ApiProblem.Reason.CLUSTER_UNAVAILABLE,
        "Cluster %s is unreachable: %s. Its databases don't depend on the hub."
            .formatted(name(), cause));
  }
}
