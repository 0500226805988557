package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.ServiceSpec;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.operations.operation.BlockedCommits;
import io.upm.runtime.kube.Adoption;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.topology.catalog.ManagedTopology;
import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.runtime.topology.catalog.TopologyCatalog;
import io.upm.runtime.topology.catalog.TopologyKind;
import io.upm.runtime.topology.routing.ServiceSettings;
import io.upm.runtime.topology.standby.StandbyRole;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.SetView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and updates the topology objects of UnitSets.
 *
 * <p>The plugin returns the whole spec, which replaces the existing one. The update is conditional
 * on the resource version that the plugin was shown, so it can't undo a primary that the user chose
 * in the meantime.
 */
final class AppliedTopologyObjects implements TopologyObjects {
  /** This process's cache of the topology objects. */
  interface TopologyCache {
    /** Returns empty if the object doesn't exist or isn't managed by this process. */
    Optional<TopologyResource> find(String kind, ObjectKey key);

    /** Whether this process has reconciled the object, and its last observation succeeded. */
    boolean hasObserved(String kind, ObjectKey key);

    /** Whether the object's last reconciliation observed the node's current engine process. */
    boolean hasObservedEngine(String kind, ObjectKey key, String node);

    /** Returns empty if this process doesn't reconcile the object. */
    Optional<ReplacementCheck> replacementCheck(String kind, ObjectKey key);

    /**
     * Returns the last reports of a namespace's objects. Several kinds may share an object name.
     */
    Map<ObjectKey, List<FollowedTopology>> reports(String namespace);

    /** See {@link TopologyObjects#holdsClients}. */
    default boolean holdsClients(ObjectKey key) {
      return false;
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(AppliedTopologyObjects.class);

  private final KubernetesClient client;
  private final TopologyCatalog catalog;
  private final TopologyCache cache;
  private final List<BiConsumer<String, String>> listeners = new CopyOnWriteArrayList<>();

  /** A topology object and the manager of its kind. */
  private record ManagedObject(ManagedTopology topology, TopologyResource object) {}

  /** The spec to write, or the problems that prevent writing it. */
  private record DesiredSpec(
      Map<String, Object> spec,
      Optional<String> service,
      boolean differs,
      List<Problem> problems) {}

  AppliedTopologyObjects(KubernetesClient client, TopologyCatalog catalog, TopologyCache cache) {
    this.client = client;
    this.catalog = catalog;
    this.cache = cache;
  }

  @Override
  public List<Problem> applyOwned(
      String engine,
      String namespace,
      SetView set,
      Optional<ServiceSpec> service,
      OwnerReference owner) {
    Optional<ManagedTopology> serving =
        catalog.ofEngine(engine, new ObjectKey(namespace, set.name())).stream()
            .filter(topology -> topology.specFor(set, Optional.empty(), Memory.EMPTY).isPresent())
            .findFirst();
    disownOthers(engine, namespace, set.name(), owner.getUid(), serving);
    return serving
        .map(topology -> applyOwned(topology, namespace, set, service, owner))
        .orElseGet(() ->
            List.of(
                new Problem(
                    "spec.topology.mode",
                    set.mode(),
                    "engine %s has no topology for this mode".formatted(engine))));
  }

  @Override
  public void deleteOwned(String engine, String namespace, String set, String ownerUid) {
    disownOthers(engine, namespace, set, ownerUid, Optional.empty());
  }

  @Override
  public Optional<TopologyState> state(String engine, String namespace, String name) {
    return findManaged(engine, new ObjectKey(namespace, name)).map(this::state);
  }

  @Override
  public Map<String, NodeFitness> fitness(String namespace) {
    var nodes = new HashMap<String, NodeFitness>();
    cache
        .reports(namespace)
        .forEach((key, reports) -> reports.forEach(last -> nodes.putAll(fitness(key, last))));
    return nodes;
  }

  /** A node is unfit if the spec has changed or its engine has restarted since the report. */
  private Map<String, NodeFitness> fitness(ObjectKey key, FollowedTopology last) {
    boolean specObserved =
        cache.find(last.kind(), key).filter(AppliedTopologyObjects::isObserved).isPresent();
    var nodes = new HashMap<String, NodeFitness>();
    for (NodeReport node : last.report().nodes()) {
      boolean observed = specObserved && cache.hasObservedEngine(last.kind(), key, node.name());
      nodes.put(node.name(), observed ? NodeFitness.of(node, last.report()) : NodeFitness.UNFIT);
    }
    return nodes;
  }

  private static boolean isObserved(TopologyResource object) {
    return object.status().path("observedGeneration").asLong(-1) == object.generation();
  }

  @Override
  public Optional<String> successor(String engine, String namespace, String name, String node) {
    var key = new ObjectKey(namespace, name);
    return findManaged(engine, key)
        .filter(managed -> managed.object().unreplicatedData(node).isEmpty())
        .flatMap(managed -> successor(managed, key, node));
  }

  @Override
  public Optional<String> replacementObstacle(
      String engine, String namespace, String name, String node) {
    var key = new ObjectKey(namespace, name);
    ManagedTopology topology = findManaged(engine, key).map(ManagedObject::topology).orElse(null);
    ReplacementCheck check =
        topology == null ? null : cache.replacementCheck(topology.kind().name(), key).orElse(null);
    if (topology == null || check == null) {
      return Optional.of(ReplacementCheck.NOT_READY);
    }
    return check.findObstacle(topology, () -> find(topology, key).map(TopologyResource::new), node);
  }

  @Override
  public Optional<ClientRoute> clientRoute(String engine, String namespace, String name) {
    return findManaged(engine, new ObjectKey(namespace, name))
        .flatMap(managed -> ClientRoute.of(managed.object()));
  }

  @Override
  public void routeClients(
      String engine, String namespace, String name, Optional<ClientRoute> route) {
    findManaged(engine, new ObjectKey(namespace, name))
        .filter(managed -> !ClientRoute.of(managed.object()).equals(route))
        .ifPresent(managed ->
            client
                .genericKubernetesResources(TopologyKind.context(managed.topology().kind()))
                .inNamespace(namespace)
                .withName(name)
                .patch(
                    PatchContext.of(PatchType.JSON_MERGE),
                    "{\"metadata\": {\"annotations\": %s}}"
                        .formatted(ClientRoute.annotations(route))));
  }

  @Override
  public boolean holdsClients(String namespace, String name) {
    return cache.holdsClients(new ObjectKey(namespace, name));
  }

  @Override
  public void onChange(BiConsumer<String, String> listener) {
    listeners.add(listener);
  }

  void notifyListeners(String kind, ObjectKey key) {
    for (BiConsumer<String, String> listener : listeners) {
      try {
        listener.accept(key.namespace(), key.name());
      } catch (RuntimeException e) {
        LOG.warn("a listener failed to handle a change of {} {}", kind, key, e);
      }
    }
  }

  private List<Problem> applyOwned(
      ManagedTopology topology,
      String namespace,
      SetView set,
      Optional<ServiceSpec> service,
      OwnerReference owner) {
    var key = new ObjectKey(namespace, set.name());
    Optional<TopologyResource> cached = cache.find(topology.kind().name(), key);
    if (cached.isPresent() && owns(owner.getUid(), cached.get())) {
      DesiredSpec desired = desiredSpec(topology, set, service, cached);
      if (!desired.problems().isEmpty() || !desired.differs()) {
        return desired.problems();
      }
    }
    TopologyResource live =
        find(topology, key)
            .map(found -> new Adoption(client, Names.RUNTIME_NAME).adopt(owner, found))
            .map(TopologyResource::new)
            .orElse(null);
    if (live != null && !owns(owner.getUid(), live)) {
      return List.of(
          new Problem(
              "metadata.name",
              set.name(),
              "a %s of this name exists and doesn't belong to this UnitSet: rename or delete it"
                  .formatted(topology.kind().name())));
    }
    DesiredSpec desired = desiredSpec(topology, set, service, Optional.ofNullable(live));
    if (desired.problems().isEmpty() && desired.differs()) {
      write(topology, key, owner, desired, live);
    }
    return desired.problems();
  }

  private DesiredSpec desiredSpec(
      ManagedTopology topology,
      SetView set,
      Optional<ServiceSpec> settings,
      Optional<TopologyResource> current) {
    Optional<Record> currentSpec = current.flatMap(object -> topology.read(object.spec()).value());
    Memory memory = current.map(object -> MemoryFields.read(object.status())).orElse(Memory.EMPTY);
    Record next =
        topology
            .specFor(set, currentSpec, memory)
            .orElseThrow(() ->
                new IllegalStateException(
                    topology.plugin() + " no longer supports the UnitSet's mode"));
    List<Problem> problems = topology.validate(next);
    Map<String, Object> spec = topology.write(next);
    boolean differs = currentSpec.map(record -> !topology.write(record).equals(spec)).orElse(true);
    Optional<String> service =
        ServiceSettings.annotation(settings, current.map(TopologyResource::raw));
    Optional<String> currentService =
        current
            .map(object -> object.raw().getMetadata().getAnnotations())
            .map(all -> all.get(Names.ANNOTATION_SERVICE));
    return new DesiredSpec(spec, service, differs || !service.equals(currentService), problems);
  }

  private void write(
      ManagedTopology topology,
      ObjectKey key,
      OwnerReference owner,
      DesiredSpec desired,
      @Nullable TopologyResource live) {
    var builder =
        live == null
            ? new GenericKubernetesResourceBuilder()
                .withApiVersion(TopologyKind.API_VERSION)
                .withKind(topology.kind().name())
                .withNewMetadata()
                .withName(key.name())
                .withNamespace(key.namespace())
                .addToLabels("app.kubernetes.io/managed-by", "upm-runtime")
                .withOwnerReferences(owner)
                .endMetadata()
            : new GenericKubernetesResourceBuilder(live.raw());
    // One write, so that a load balancer never exists without its source ranges.
    var metadata = builder.editMetadata().removeFromAnnotations(Names.ANNOTATION_SERVICE);
    desired.service().ifPresent(json -> metadata.addToAnnotations(Names.ANNOTATION_SERVICE, json));
    Map<String, Object> spec =
        live == null ? desired.spec() : topology.withUnknownFields(desired.spec(), live.spec());
    GenericKubernetesResource object =
        metadata.endMetadata().addToAdditionalProperties("spec", spec).build();
    Resource<GenericKubernetesResource> resource =
        client
            .genericKubernetesResources(TopologyKind.context(topology.kind()))
            .inNamespace(key.namespace())
            .resource(object);
    if (live == null) {
      resource.create();
    } else {
      resource.update();
    }
    LOG.info("updated {} {} to match its UnitSet", topology.kind().name(), key);
  }

  private void disownOthers(
      String engine,
      String namespace,
      String set,
      String ownerUid,
      Optional<ManagedTopology> kept) {
    for (ManagedTopology topology : catalog.ofEngine(engine, new ObjectKey(namespace, set))) {
      if (kept.isPresent() && kept.get() == topology) {
        continue;
      }
      var key = new ObjectKey(namespace, set);
      cache
          .find(topology.kind().name(), key)
          .filter(object -> owns(ownerUid, object))
          .ifPresent(object -> {
            client
                .genericKubernetesResources(TopologyKind.context(topology.kind()))
                .inNamespace(namespace)
                .resource(object.raw())
                .delete();
            LOG.info("deleted {} {}", topology.kind().name(), key);
          });
    }
  }

  private Optional<GenericKubernetesResource> find(ManagedTopology topology, ObjectKey key) {
    return Optional.ofNullable(
        client
            .genericKubernetesResources(TopologyKind.context(topology.kind()))
            .inNamespace(key.namespace())
            .withName(key.name())
            .get());
  }

  private static boolean owns(String ownerUid, TopologyResource object) {
    return object.raw().getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> owner.getUid().equals(ownerUid));
  }

  private Optional<ManagedObject> findManaged(String engine, ObjectKey key) {
    return catalog.ofEngine(engine, key).stream()
        .flatMap(topology ->
            cache
                .find(topology.kind().name(), key)
                .map(object -> new ManagedObject(topology, object))
                .stream())
        .findFirst();
  }

  private TopologyState state(ManagedObject managed) {
    TopologyResource object = managed.object();
    var status = object.status();
    String kind = managed.topology().kind().name();
    var restarted = new HashSet<String>();
    var nodes = new HashSet<String>();
    var pending = new HashSet<String>();
    status
        .path("topology")
        .properties()
        .forEach(node -> {
          nodes.add(node.getKey());
          if (!node.getValue().path("ready").asBoolean(false)) {
            pending.add(node.getKey());
          }
          if (!cache.hasObservedEngine(kind, object.key(), node.getKey())) {
            restarted.add(node.getKey());
          }
        });
    pending.addAll(restarted);
    return new TopologyState(
        isObserved(object) && status.path("ready").asBoolean(false),
        // The last message of a ready topology would contradict its readiness.
        !isObserved(object) && status.path("ready").asBoolean(false)
            ? "the topology's changed spec is being applied"
            : status.path("message").asText(""),
        status.path("source").asText(""),
        nodes,
        pending,
        object.neededNodes(),
        StandbyRole.of(MemoryFields.read(status), status),
        isObserved(object) && restarted.isEmpty() && cache.hasObserved(kind, object.key()),
        BlockedCommits.of(object.raw()));
  }

  private static Optional<String> successor(ManagedObject managed, ObjectKey key, String node) {
    ManagedTopology topology = managed.topology();
    try {
      return topology
          .read(managed.object().spec())
          .value()
          .flatMap(
              spec -> topology.successor(spec, node, MemoryFields.read(managed.object().status())));
    } catch (PluginFault | PluginException | PluginDrainedException e) {
      LOG.error(
          "plugin {} failed to choose a successor for {} in {} {}",
          topology.plugin(),
          node,
          topology.kind().name(),
          key,
          e);
      return Optional.empty();
    }
  }
}
