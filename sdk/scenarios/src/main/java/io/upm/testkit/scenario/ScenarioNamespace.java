package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Reads and changes the objects of a new namespace, and deletes the namespace when it is closed.
 */
final class ScenarioNamespace implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String GROUP = "upm.syntropycloud.io";

  private final KubernetesClient client;
  private final String name;

  ScenarioNamespace(Config config) {
    client = new KubernetesClientBuilder().withConfig(config).build();
    var namespace =
        new NamespaceBuilder()
            .withNewMetadata()
            .withGenerateName("upm-scenarios-")
            .addToAnnotations("upm.io/allow-data-loss", "true")
            .endMetadata()
            .build();
    name = client.resource(namespace).create().getMetadata().getName();
  }

  String name() {
    return name;
  }

  /** Returns the object, or a missing node. */
  JsonNode get(String kind, String object) {
    GenericKubernetesResource found = resources(kind).withName(object).get();
    return found == null ? MissingNode.getInstance() : JSON.valueToTree(found);
  }

  List<JsonNode> list(String kind, Map<String, String> labels) {
    return resources(kind).withLabels(labels).list().getItems().stream()
        .<JsonNode>map(JSON::valueToTree)
        .toList();
  }

  /** Returns the names of an engine's actions. */
  List<String> actionsOf(String type) {
    return client
        .genericKubernetesResources(apiVersion("Engine"), "Engine")
        .list()
        .getItems()
        .stream()
        .<JsonNode>map(JSON::valueToTree)
        .filter(engine -> engine.at("/spec/type").asText().equals(type))
        .flatMap(engine -> engine.at("/spec/actions").valueStream())
        .map(action -> action.path("name").asText())
        .toList();
  }

  /** Creates or updates an object. {@code body} has its top-level fields, such as {@code spec}. */
  void apply(String kind, String object, Map<String, ?> body) {
    ObjectNode tree = JSON.valueToTree(body);
    tree.put("apiVersion", apiVersion(kind))
        .put("kind", kind)
        .withObjectProperty("metadata")
        .put("name", object);
    resources(kind)
        .resource(JSON.convertValue(tree, GenericKubernetesResource.class))
        .fieldManager("upm-scenarios")
        .forceConflicts()
        .serverSideApply();
  }

  /** Creates an object, unless one of its name exists. */
  void createIfMissing(JsonNode object) {
    try {
      resources(object.path("kind").asText())
          .resource(JSON.convertValue(object, GenericKubernetesResource.class))
          .create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
    }
  }

  /** Sets an annotation to the current time, unless the object is gone. */
  void touch(String kind, String object, String annotation) {
    try {
      patch(
          kind,
          object,
          Map.of("metadata", Map.of("annotations", Map.of(annotation, Instant.now().toString()))));
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  void patch(String kind, String object, Map<String, ?> changes) {
    resources(kind)
        .withName(object)
        .patch(PatchContext.of(PatchType.JSON_MERGE), JSON.valueToTree(changes).toString());
  }

  void delete(String kind, String object) {
    resources(kind).withName(object).delete();
  }

  void forceDeletePod(String pod) {
    resources("Pod").withName(pod).withGracePeriod(0).delete();
  }

  void awaitGone(String kind, String object) {
    Eventually.holds(
        "%s %s is gone".formatted(kind, object), () -> get(kind, object).isMissingNode());
  }

  /** Waits until a Backup or GrpcCall has ended, and returns its status. */
  JsonNode awaitEnd(String kind, String object) {
    return awaitEnd(kind, object, Eventually.TIMEOUT);
  }

  JsonNode awaitEnd(String kind, String object, Duration timeout) {
    Eventually.passes(
        "%s %s ends".formatted(kind, object),
        timeout,
        () -> {
          JsonNode status = get(kind, object).path("status");
          assertThat(status.path("phase").asText()).as("%s", status).isIn("Succeeded", "Failed");
        });
    return get(kind, object).path("status");
  }

  /** Returns whether the object is Ready. A condition of an earlier generation doesn't count. */
  boolean isReady(String kind, String object) {
    JsonNode found = get(kind, object);
    return isObserved(found)
        && found
            .at("/status/conditions")
            .valueStream()
            .anyMatch(one ->
                one.path("type").asText().equals("Ready")
                    && one.path("status").asText().equals("True"));
  }

  static boolean isObserved(JsonNode object) {
    return object.at("/status/observedGeneration").asLong(-1)
        == object.at("/metadata/generation").asLong();
  }

  private NonNamespaceOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      resources(String kind) {
    return client.genericKubernetesResources(apiVersion(kind), kind).inNamespace(name);
  }

  static String apiVersion(String kind) {
    return switch (kind) {
      case "PodDisruptionBudget" -> "policy/v1";
      case "Pod", "ConfigMap", "Secret", "Service", "PersistentVolumeClaim" -> "v1";
      case "EndpointSlice" -> "discovery.k8s.io/v1";
      case "Unit", "UnitSet" -> GROUP + "/v1alpha2";
      default -> GROUP + "/v1alpha1";
    };
  }

  @Override
  public void close() {
    try (client) {
      client.namespaces().withName(name).delete();
    }
  }
}
