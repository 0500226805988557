package io.upm.runtime.topology;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.api.ObjectLimits;
import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.spi.topology.NodeReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A topology object as the API server returned it. */
record TopologyResource(GenericKubernetesResource raw) {
  /**
   * The annotations that pause reconciliation: the one that compose-operator implemented, and the
   * one that it documented.
   */
  private static final List<String> PAUSE_ANNOTATIONS =
      List.of("compose-operator/skip.reconcile", "compose-operator/skip-reconcile");

  ObjectKey key() {
    return ObjectKey.of(raw);
  }

  String name() {
    return raw.getMetadata().getName();
  }

  String namespace() {
    return raw.getMetadata().getNamespace();
  }

  String uid() {
    return raw.getMetadata().getUid();
  }

  String resourceVersion() {
    return raw.getMetadata().getResourceVersion();
  }

  long generation() {
    Long generation = raw.getMetadata().getGeneration();
    return generation == null ? 0 : generation;
  }

  boolean deleting() {
    return raw.getMetadata().getDeletionTimestamp() != null;
  }

  /** Returns the annotation that pauses reconciliation. A paused topology is still observed. */
  Optional<String> pauseAnnotation() {
    Map<String, String> annotations = raw.getMetadata().getAnnotations();
    if (annotations == null) {
      return Optional.empty();
    }
    return PAUSE_ANNOTATIONS.stream()
        .filter(annotations::containsKey)
        .filter(annotation -> !"false".equals(annotations.get(annotation)))
        .findFirst();
  }

  /** Returns the spec, or an empty map if there is none. */
  Map<String, Object> spec() {
    var spec = new TreeMap<String, Object>();
    if (raw.getAdditionalProperties().get("spec") instanceof Map<?, ?> fields) {
      fields.forEach((name, value) -> spec.put(String.valueOf(name), value));
    }
    return spec;
  }

  /**
   * Says which of the {@link ObjectLimits} the object exceeds. Such a spec is invalid. Such a
   * status doesn't stop failovers, because its free-form fields only describe nodes.
   */
  Optional<String> exceededLimit() {
    return ObjectLimits.firstExcess(raw.getAdditionalProperties())
        .map(excess -> excess.describe(raw.getKind(), namespace(), name()));
  }

  /** Whether the status says that the topology is ready. */
  boolean ready() {
    return status().path("ready").asBoolean();
  }

  JsonNode status() {
    return StatusDocument.of(raw.getAdditionalProperties().get("status"));
  }

  /**
   * Returns the newer of two states of one object. The resource versions of one resource are
   * increasing numbers. Kubernetes guarantees that since 1.35, and it was true before.
   */
  static TopologyResource newer(TopologyResource one, TopologyResource other) {
    return parseVersion(one.resourceVersion()) >= parseVersion(other.resourceVersion())
        ? one
        : other;
  }

  private static long parseVersion(String version) {
    try {
      return Long.parseLong(version);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** Returns each node's {@link NodeReport#NEEDED} detail from status, if it has one. */
  Map<String, String> neededNodes() {
    return status().path("topology").properties().stream()
        .filter(node -> node.getValue().has(NodeReport.NEEDED))
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, node -> node.getValue().path(NodeReport.NEEDED).asText()));
  }

  /** Returns the node's {@link NodeReport#UNREPLICATED} detail from status. */
  Optional<String> unreplicatedData(String node) {
    return Optional.ofNullable(
        status().path("topology").path(node).path(NodeReport.UNREPLICATED).textValue());
  }
}
