package io.upm.hub.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The clusters, and what they offer: nodes, storage classes and engines. */
public record ClusterInfoRoutes(ClusterFleet fleet, EngineCatalog engines) {
  /** The schema Cluster of the API. */
  public record ClusterItem(
      String etag,
      String name,
      boolean local,
      boolean reachable,
      Instant since,
      @Nullable String message,
      long unitSets,
      Map<String, String> labels,
      boolean joined,
      @Nullable Instant tokenExpires,
      @Nullable String linkVersion) {}

  private record EngineItem(
      @JsonUnwrapped EngineSpec spec,
      @Nullable String databaseTerm,
      @Nullable Boolean stateless,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> verifiableModes,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<EngineTraits.Setting> requiredSettings) {}

  private record NodeItem(
      String name,
      boolean ready,
      boolean schedulable,
      @Nullable String zone,
      String kubeletVersion,
      String architecture,
      BigDecimal cpu,
      long memoryBytes,
      long units,
      JsonNode labels,
      List<String> taints) {}

  private record StorageClassItem(
      String name,
      String provisioner,
      @JsonProperty("isDefault") boolean isDefault,
      boolean expandable,
      String reclaimPolicy,
      String bindingMode) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(
        "/clusters",
        call ->
            ApiReply.items(
                ClusterFleet.inParallel(
                    fleet.registered(), cluster -> item(fleet, cluster, call.caller()))));
    routes.get(ClusterRoutes.CLUSTER + "/nodes", this::nodes);
    routes.get(ClusterRoutes.CLUSTER + "/storage-classes", this::storageClasses);
    routes.get(ClusterRoutes.CLUSTER + "/engines", this::listEngines);
    routes.get(ClusterRoutes.CLUSTER + "/engines/{engine}", this::engine);
    routes.get("/me/permissions", this::permissions);
  }

  public static ClusterItem item(ClusterFleet fleet, FleetCluster cluster, Caller caller) {
    Set<String> visible =
        cluster.reviews().projectsWith(caller, HubPermission.VIEW, cluster.projectNames());
    FleetCluster.Reachability state = cluster.reachability();
    FleetCluster.Registration registration = cluster.registration();
    return new ClusterItem(
        registration.version(cluster.name()).etag(),
        cluster.name(),
        cluster.equals(fleet.local()),
        state.outage() == null,
        state.since(),
        state.outage(),
        visible.stream().mapToLong(cluster::countSetsIn).sum(),
        registration.labels(),
        registration.joined(),
        registration.tokenExpires(),
        registration.linkVersion());
  }

  private ApiReply permissions(ApiCall call) {
    FleetCluster cluster = call.query("cluster").map(fleet::require).orElseGet(fleet::local);
    String project =
        call.query("project").map(name -> ResourcePath.requireName("Project", name)).orElse("");
    return ApiReply.ok(
        Map.of(
            "permissions",
            Stream.of(HubPermission.Scope.values())
                .flatMap(scope ->
                    (scope == HubPermission.Scope.HUB ? fleet.local() : cluster)
                        .reviews().permissions(call.caller(), scope, project).stream())
                .toList()));
  }

  private ApiReply nodes(ApiCall call) {
    UserCluster cluster = fleet.of(call);
    List<JsonNode> nodes = cluster.listJson(ResourcePath.of(Node.class).collection(""));
    Map<String, Long> units = cluster.may(HubPermission.VIEW, "") ? unitsByNode(cluster) : Map.of();
    return ApiReply.items(nodes.stream().map(node -> node(node, units)).toList());
  }

  /** Reads in pages, because thousands of whole Units don't fit into the hub's memory. */
  private static Map<String, Long> unitsByNode(UserCluster cluster) {
    var counts = new HashMap<String, Long>();
    String next = "";
    do {
      JsonNode page =
          cluster
              .findJson(
                  ResourcePath.of(Unit.class).collection("")
                      + "?limit=200&continue="
                      + URLEncoder.encode(next, StandardCharsets.UTF_8))
              .orElseGet(HubJson::object);
      page.path("items")
          .valueStream()
          // A hibernated unit has no Pod, and only remembers its last node.
          .filter(unit -> !unit.at("/spec/hibernate").asBoolean())
          .filter(unit -> !unit.at("/metadata/labels").has(Names.LABEL_CHECK_OF))
          .forEach(unit -> counts.merge(unit.at("/status/nodeName").asText(), 1L, Long::sum));
      next = page.at("/metadata/continue").asText();
    } while (!next.isEmpty());
    return counts;
  }

  private static NodeItem node(JsonNode node, Map<String, Long> units) {
    String name = node.at("/metadata/name").asText();
    JsonNode labels = node.at("/metadata/labels");
    return new NodeItem(
        name,
        node.at("/status/conditions")
            .valueStream()
            .anyMatch(one ->
                one.path("type").asText().equals("Ready")
                    && one.path("status").asText().equals("True")),
        !node.at("/spec/unschedulable").asBoolean(),
        labels.path("topology.kubernetes.io/zone").textValue(),
        node.at("/status/nodeInfo/kubeletVersion").asText(),
        node.at("/status/nodeInfo/architecture").asText(),
        new Quantity(node.at("/status/allocatable/cpu").asText("0")).getNumericalAmount(),
        new Quantity(node.at("/status/allocatable/memory").asText("0"))
            .getNumericalAmount()
            .longValue(),
        units.getOrDefault(name, 0L),
        labels.isObject() ? labels : HubJson.object(),
        node.at("/spec/taints")
            .valueStream()
            .map(taint ->
                taint.path("key").asText()
                    + (taint.has("value") ? "=" + taint.path("value").asText() : "")
                    + ":"
                    + taint.path("effect").asText())
            .toList());
  }

  private ApiReply storageClasses(ApiCall call) {
    return ApiReply.items(
        fleet.of(call).listJson(ResourcePath.of(StorageClass.class).collection("")).stream()
            .map(one ->
                new StorageClassItem(
                    one.at("/metadata/name").asText(),
                    one.path("provisioner").asText(),
                    one.at("/metadata/annotations")
                        .path("storageclass.kubernetes.io/is-default-class")
                        .asBoolean(),
                    one.path("allowVolumeExpansion").asBoolean(),
                    one.path("reclaimPolicy").asText(),
                    one.path("volumeBindingMode").asText()))
            .toList());
  }

  private ApiReply listEngines(ApiCall call) {
    UserCluster cluster = fleet.of(call);
    return ApiReply.items(
        engines.active(cluster).stream()
            .map(one ->
                new EngineSpec(
                    one.type(),
                    one.displayName(),
                    one.plugin(),
                    one.series(),
                    one.defaults(),
                    one.minimumMemory(),
                    one.modes(),
                    one.proxyFor(),
                    one.actions(),
                    one.topologies(),
                    /* parameters= */ List.of(),
                    one.databases(),
                    one.users(),
                    one.editions(),
                    one.traits()))
            .map(ClusterInfoRoutes::engineItem)
            .toList());
  }

  private ApiReply engine(ApiCall call) {
    UserCluster cluster = fleet.of(call);
    return ApiReply.ok(
        engines
            .find(cluster, call.path("engine"), call.query("pluginVersion").orElse(""))
            .map(ClusterInfoRoutes::engineItem)
            .orElseThrow(() -> ApiProblem.notFound("Engine", call.path("engine"))));
  }

  private static List<String> verifiableModes(EngineTraits traits) {
    return traits.backupActions().entrySet().stream()
        .filter(ofMode -> traits.verifiableBackups().contains(ofMode.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static EngineItem engineItem(EngineSpec spec) {
    Optional<EngineTraits> traits = Optional.ofNullable(spec.traits());
    return new EngineItem(
        spec.with(spec.editions(), /* otherTraits= */ null),
        traits.map(EngineTraits::databaseTerm).orElse(null),
        traits.map(EngineTraits::stateless).orElse(null),
        traits.map(ClusterInfoRoutes::verifiableModes).orElse(List.of()),
        traits.map(EngineTraits::requiredSettings).orElse(List.of()));
  }
}
