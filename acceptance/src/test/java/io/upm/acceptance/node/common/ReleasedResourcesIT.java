package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Release;
import java.io.IOException;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Submits each release's objects to an API server with the current CRDs, as a restore of a cluster
 * does. Strict validation refuses a field that a CRD has lost, also in status. Nothing is stored.
 */
@Tag("side-by-side")
@Tag("quick")
class ReleasedResourcesIT {
  private static final JsonMapper JSON = new JsonMapper();

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theCrdsAcceptEachObject(Release release) throws IOException {
    Cluster cluster =
        Cluster.inNamespace("acceptance-released-" + release.version().replace('.', '-'));
    var softly = new SoftAssertions();
    try {
      for (var file : release.read("resources.zip").entrySet()) {
        JsonNode object = JSON.readTree(file.getValue());
        // The runtime recreates the Engines, and only it may store one that is so large.
        if (!file.getKey().startsWith("Engine/")) {
          softly
              .assertThatCode(() -> submit(cluster, object))
              .as(file.getKey())
              .doesNotThrowAnyException();
        }
      }
    } finally {
      cluster.closeAfterDryRuns();
    }
    softly.assertAll();
  }

  private static void submit(Cluster cluster, JsonNode object) throws IOException {
    ObjectNode metadata = object.withObjectProperty("metadata");
    metadata.retain("name", "labels", "annotations").put("namespace", cluster.namespace);
    var resource =
        cluster
            .client
            .getKubernetesSerialization()
            .convertValue(object, GenericKubernetesResource.class);

    GenericKubernetesResource accepted =
        cluster
            .client
            .resource(resource)
            .dryRun()
            .fieldValidation(FieldValidateable.Validation.STRICT)
            .create();

    assertThat(accepted.getAdditionalProperties()).containsKey("spec");
  }
}
