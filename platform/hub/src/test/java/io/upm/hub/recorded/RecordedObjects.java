package io.upm.hub.recorded;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the API server's objects equal to the recorded ones. An object that changed since it was
 * loaded is changed back, or else recreated. So is one that refers to a recreated object, because
 * that has a new UID. Objects are identified by their path in the API server.
 */
final class RecordedObjects {
  private static final String MANAGER = "upm-recorded";

  /** Cluster-scoped objects of other field managers belong to other tests. */
  private static final Set<String> OWN_MANAGERS = Set.of(MANAGER, "upm-hub");

  /** Controllers keep changing these, so only a new UID or a deletion counts as a change. */
  private static final Set<String> RECONCILED_KINDS = Set.of("Node", "PersistentVolumeClaim");

  private static final int THREADS = 8;

  private final DirectApiServer server;
  private final Map<String, ObjectNode> recorded = new TreeMap<>();
  private final Map<String, JsonNode> loaded = new ConcurrentHashMap<>();

  RecordedObjects(DirectApiServer server, List<ObjectNode> objects) {
    this.server = server;
    objects.forEach(object -> recorded.put(path(object), object));
  }

  void load() {
    Map<String, JsonNode> live = live();
    var loads = new HashMap<String, CompletableFuture<Boolean>>();
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      live.keySet().stream()
          .filter(path -> !recorded.containsKey(path))
          .forEach(
              path -> loads.put(path, CompletableFuture.supplyAsync(() -> remove(path), threads)));
      recorded.keySet().forEach(path -> loads.put(path, schedule(path, live, loads, threads)));
      CompletableFuture.allOf(loads.values().toArray(CompletableFuture<?>[]::new)).join();
    }
  }

  void removeAll() {
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      live().keySet().forEach(path -> threads.execute(() -> remove(path)));
    }
  }

  /** Returns a value for each object that changes whenever the object does. */
  Map<String, String> versions() {
    var versions = new TreeMap<String, String>();
    live().forEach((path, object) -> versions.put(path, version(object)));
    return versions;
  }

  /** Returns whether the object was recreated. */
  private CompletableFuture<Boolean> schedule(
      String path,
      Map<String, JsonNode> live,
      Map<String, CompletableFuture<Boolean>> loads,
      ExecutorService threads) {
    CompletableFuture<Boolean> scheduled = loads.get(path);
    if (scheduled != null) {
      return scheduled;
    }
    ObjectNode object = Optional.ofNullable(recorded.get(path)).orElseThrow();
    JsonNode current = live.get(path);
    JsonNode previous = loaded.get(path);
    var lostTarget = CompletableFuture.completedFuture(false);
    for (JsonNode reference : references(object)) {
      Optional<String> target = target(object, reference);
      if (target.isPresent()) {
        lostTarget =
            lostTarget.thenCombine(
                schedule(target.get(), live, loads, threads), Boolean::logicalOr);
      }
    }
    CompletableFuture<Boolean> load =
        lostTarget.thenApplyAsync(
            lost -> {
              if (!lost && current != null && previous != null && keep(object, current, previous)) {
                return false;
              }
              if (current != null) {
                remove(path);
              }
              ObjectNode manifest = manifest(object);
              String manager = object.at("/metadata/managedFields/0/manager").asText(MANAGER);
              loadStatus(
                  manifest,
                  server.post(collection(object) + "?fieldManager=" + manager, manifest).orThrow());
              return true;
            },
            threads);
    loads.put(path, load);
    return load;
  }

  /** Returns whether the object is unchanged, or the API server let it be changed back. */
  private boolean keep(ObjectNode object, JsonNode current, JsonNode previous) {
    if (version(current).equals(version(previous))) {
      return true;
    }
    if (!current.at("/metadata/uid").equals(previous.at("/metadata/uid"))
        || current.path("metadata").has("deletionTimestamp")) {
      return false;
    }
    ObjectNode manifest = manifest(object);
    manifest
        .withObjectProperty("metadata")
        .set("resourceVersion", current.at("/metadata/resourceVersion"));
    DirectApiServer.Answer replaced = server.put(path(object), manifest);
    if (replaced.status() == 200) {
      loadStatus(manifest, replaced.body());
    }
    return replaced.status() == 200;
  }

  private ObjectNode manifest(ObjectNode recordedObject) {
    ObjectNode object = recordedObject.deepCopy();
    object
        .withObjectProperty("metadata")
        .remove(List.of("uid", "generation", "creationTimestamp", "managedFields"));
    for (JsonNode reference : references(object)) {
      target(object, reference)
          .map(loaded::get)
          .ifPresent(target -> ((ObjectNode) reference).set("uid", target.at("/metadata/uid")));
    }
    adapt(object);
    return object;
  }

  private void loadStatus(ObjectNode manifest, JsonNode written) {
    String path = path(manifest);
    if (!manifest.has("status")
        || RECONCILED_KINDS.contains(kind(manifest))
        || kind(manifest).equals("Service")) {
      loaded.put(path, written);
      return;
    }
    ObjectNode object = written.deepCopy();
    object.withObjectProperty("metadata").remove("managedFields");
    object.set("status", manifest.path("status"));
    for (JsonNode parent : object.findParents("observedGeneration")) {
      ((ObjectNode) parent).set("observedGeneration", written.at("/metadata/generation"));
    }
    loaded.put(path, server.put(path + "/status?fieldManager=" + MANAGER, object).orThrow());
  }

  /**
   * Adds what the API server requires, and keeps the scheduler and the EndpointSlice controller
   * from changing what was recorded.
   */
  private static void adapt(ObjectNode object) {
    switch (kind(object)) {
      case "Pod" -> {
        // The recording omits the resources. These are the defaults of a set.
        object.withObject("/spec/containers/0/resources/requests").put("cpu", "100m");
        object.withObject("/spec/containers/0/resources/limits").put("memory", "1Gi");
        object
            .withObjectProperty("spec")
            .put("schedulerName", MANAGER)
            .put("automountServiceAccountToken", false);
      }
      case "Service" -> {
        ObjectNode spec = object.withObjectProperty("spec");
        spec.remove("selector");
        if (!spec.path("clusterIP").asText().equals("None")) {
          spec.remove(List.of("clusterIP", "clusterIPs"));
        }
      }
      case "EndpointSlice" ->
          object
              .withObject("/metadata/labels")
              .put("endpointslice.kubernetes.io/managed-by", MANAGER);
      case "Event" -> object.put("reportingInstance", MANAGER);
      default -> {}
    }
  }

  private boolean remove(String path) {
    server.delete(path);
    if (server.get(path).status() != 404) {
      await("the deletion of " + path)
          .atMost(Duration.ofSeconds(30))
          .pollDelay(Duration.ZERO)
          .until(() -> server.patch(path, "{\"metadata\":{\"finalizers\":null}}").status() == 404);
    }
    return true;
  }

  /** Returns the objects of the recorded kinds, in the recorded projects or of our own. */
  private Map<String, JsonNode> live() {
    Map<String, ObjectNode> byKind =
        recorded.values().stream()
            .collect(Collectors.toMap(RecordedObjects::kind, one -> one, (first, _) -> first));
    var live = new TreeMap<String, JsonNode>();
    for (ObjectNode example : byKind.values()) {
      String all = collection(example).replaceFirst("/namespaces/[^/]+", "");
      for (JsonNode item : server.get(all).orThrow().path("items")) {
        ((ObjectNode) item)
            .put("kind", kind(example))
            .set("apiVersion", example.path("apiVersion"));
        if (recorded.containsKey(path(item)) || isOurs(item)) {
          live.put(path(item), item);
        }
      }
    }
    return live;
  }

  private static boolean isOurs(JsonNode object) {
    List<String> managers = object.at("/metadata/managedFields").findValuesAsText("manager");
    if (namespace(object).isEmpty()) {
      return managers.stream().anyMatch(OWN_MANAGERS::contains);
    }
    // The volume controller reports each PVC that it binds.
    return RecordedCluster.PROJECTS.contains(namespace(object))
        && !managers.equals(List.of("kube-controller-manager"));
  }

  private static String version(JsonNode object) {
    JsonNode metadata = object.path("metadata");
    return RECONCILED_KINDS.contains(kind(object))
        ? metadata.path("uid").asText() + metadata.path("deletionTimestamp").asText()
        : metadata.path("resourceVersion").asText();
  }

  private static List<JsonNode> references(JsonNode object) {
    var references = new ArrayList<>(object.findValues("targetRef"));
    references.addAll(object.findValues("involvedObject"));
    object.at("/metadata/ownerReferences").forEach(references::add);
    return references;
  }

  private Optional<String> target(JsonNode object, JsonNode reference) {
    return Stream.of(namespace(object), "")
        .map(namespace ->
            collection(reference.path("apiVersion").asText("v1"), kind(reference), namespace)
                + "/"
                + reference.path("name").asText())
        .filter(recorded::containsKey)
        .findFirst();
  }

  private static String path(JsonNode object) {
    return collection(object) + "/" + object.at("/metadata/name").asText();
  }

  private static String collection(JsonNode object) {
    return collection(object.path("apiVersion").asText(), kind(object), namespace(object));
  }

  private static String collection(String apiVersion, String kind, String namespace) {
    return "%s/%s%s/%ss"
        .formatted(
            apiVersion.contains("/") ? "/apis" : "/api",
            apiVersion,
            namespace.isEmpty() ? "" : "/namespaces/" + namespace,
            kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie"));
  }

  private static String kind(JsonNode object) {
    return object.path("kind").asText();
  }

  private static String namespace(JsonNode object) {
    return object.at("/metadata/namespace").asText();
  }
}
