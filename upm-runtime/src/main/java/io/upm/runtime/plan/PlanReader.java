package io.upm.runtime.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.BlockedCommits;
import io.upm.operations.status.ClusterReader;
import io.upm.runtime.engine.DefaultVersions;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.PluginEngine;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.unit.UnitView;
import io.upm.runtime.unitset.AddOnDecision;
import io.upm.runtime.unitset.DefaultsTable;
import io.upm.runtime.unitset.ObservedSet;
import io.upm.runtime.unitset.OriginalSets;
import io.upm.runtime.unitset.SafetyDefaults;
import io.upm.runtime.unitset.SetDefaulting;
import io.upm.runtime.unitset.SetReferences;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the cluster state that is needed to plan a change to a UnitSet. */
public final class PlanReader {
  private static final String OVERRIDES = "image-overrides.json";

  private final KubernetesClient client;
  private final PluginDirectory plugins;
  private final List<HasMetadata> planned;

  public PlanReader(KubernetesClient client, PluginDirectory plugins) {
    this(client, plugins, List.of());
  }

  /** Creates a reader that prefers the planned Secrets and ConfigMaps to those in the cluster. */
  public PlanReader(KubernetesClient client, PluginDirectory plugins, List<HasMetadata> planned) {
    this.planned = planned;
    this.client = client;
    this.plugins = plugins;
  }

  /** Returns the installation's image overrides, or none if the user may not read them. */
  public static ImageOverrides overrides(KubernetesClient client) {
    try {
      return client
          .configMaps()
          .inAnyNamespace()
          .withLabel(Names.RUNTIME_LABEL, Names.RUNTIME_NAME)
          .list()
          .getItems()
          .stream()
          .map(ConfigMap::getData)
          .filter(data -> data != null && data.containsKey(OVERRIDES))
          .map(PlanReader::parseOverrides)
          .findFirst()
          .orElse(ImageOverrides.NONE);
    } catch (KubernetesClientException e) {
      if (e.getCode() == 403) {
        return ImageOverrides.NONE;
      }
      throw e;
    }
  }

  private static ImageOverrides parseOverrides(Map<String, String> data) {
    var json = new JsonMapper();
    try {
      return new ImageOverrides(
          json.readValue(data.get(OVERRIDES), new TypeReference<>() {}),
          new DefaultVersions(
              json.readValue(
                  data.getOrDefault(DefaultVersions.FILE, "{}"), new TypeReference<>() {})));
    } catch (JsonProcessingException e) {
      return ImageOverrides.NONE;
    }
  }

  /** Reads the current state of everything that the desired set depends on. */
  public PlanInput read(UnitSet desired) {
    String namespace = desired.getMetadata().getNamespace();
    String name = desired.getMetadata().getName();
    Snapshot snapshot = new ClusterReader(client).read(namespace, name);
    String type = desired.getSpec().type();
    List<Unit> units =
        snapshot.units().stream()
            .filter(unit -> snapshot.set().filter(set -> Owners.controls(set, unit)).isPresent())
            .toList();
    Optional<Engine> engine = plugins.findOrActive(type, desired.getSpec().pluginVersion());
    var references = new SetReferences(client, planned);
    ObservedSet.Topology topology = topology(snapshot, name, desired.getSpec().units());
    DefaultsStatus defaults =
        SetDefaulting.choose(
            desired,
            engine,
            units,
            topology.state(),
            () -> references.defaultsOfRetainedVolume(desired, engine));
    defaults = references.withStoreIdentity(desired, defaults, units);
    defaults =
        SafetyDefaults.choose(
            desired,
            defaults,
            engine,
            plugins.all(),
            units,
            () -> new OriginalSets(client).of(desired));
    UnitSet effective = DefaultsTable.effectiveSet(desired, engine, units, defaults);
    ObservedSet.References referenced = references.read(effective, defaults, engine);
    var view =
        new ObservedSet(
            referenced.backup().applyTo(effective, engine),
            new ObservedSet.Engines(
                plugins.all().stream().map(one -> one.descriptor().engine()).sorted().toList(),
                engine),
            units,
            snapshot.services().stream()
                .filter(service ->
                    snapshot.set().filter(set -> Owners.controls(set, service)).isPresent())
                .toList(),
            AddOnDecision.View.NONE,
            referenced,
            topology,
            List.of(),
            Instant.now(),
            defaults);
    return new PlanInput(
        view,
        snapshot.set(),
        Optional.empty(),
        children(namespace, name, units, desired.getSpec().units()),
        PlanReader::render);
  }

  private static List<ConfigFile> render(Engine engine, ConfigInput input) {
    return engine instanceof PluginEngine one
        ? one.loaded().call("render", plugin -> List.copyOf(plugin.config().render(input)))
        : List.of();
  }

  /**
   * Only the runtime knows the plugin's choice of a successor, so a scale-in assumes the first
   * ready unit that remains.
   */
  private static ObservedSet.Topology topology(Snapshot snapshot, String set, int units) {
    Optional<GenericKubernetesResource> object =
        snapshot.topologies().stream()
            .filter(one -> one.getMetadata().getName().equals(set))
            .findFirst();
    List<String> remaining =
        IntStream.range(0, units).mapToObj(ordinal -> Names.unit(set, ordinal)).toList();
    Optional<String> successor =
        object
            .filter(one -> !remaining.contains(state(one).source()))
            .flatMap(one ->
                remaining.stream()
                    .filter(unit ->
                        Boolean.TRUE.equals(Fields.at(one, "status", "topology", unit, "ready")))
                    .findFirst());
    return new ObservedSet.Topology(
        object.map(PlanReader::state), successor, /* warmingUp= */ false);
  }

  private static TopologyState state(GenericKubernetesResource object) {
    return new TopologyState(
        Boolean.TRUE.equals(Fields.at(object, "status", "ready")),
        Fields.text(Fields.at(object, "status", "message")),
        Fields.text(Fields.at(object, "status", "source")),
        BlockedCommits.of(object));
  }

  private Map<String, UnitView.Children> children(
      String namespace, String set, List<Unit> units, int desiredUnits) {
    Map<String, Pod> pods =
        client
            .pods()
            .inNamespace(namespace)
            .withLabel(Names.LABEL_SET, set)
            .list()
            .getItems()
            .stream()
            .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), Function.identity()));
    Map<String, ConfigMap> documents =
        client
            .configMaps()
            .inNamespace(namespace)
            .withLabel(Names.LABEL_UNIT)
            .list()
            .getItems()
            .stream()
            .collect(Collectors.toMap(map -> map.getMetadata().getName(), Function.identity()));
    Map<String, PersistentVolumeClaim> claims =
        client.persistentVolumeClaims().inNamespace(namespace).list().getItems().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    claim -> claim.getMetadata().getName(), Function.identity()));
    var children = new TreeMap<String, UnitView.Children>();
    // A new unit finds the PVCs that a deleted set or a scale-in has kept.
    for (int ordinal = 0; ordinal < Math.min(desiredUnits, claims.size()); ordinal++) {
      children.put(
          Names.unit(set, ordinal),
          new UnitView.Children(Optional.empty(), Optional.empty(), claims));
    }
    for (Unit unit : units) {
      String name = unit.getMetadata().getName();
      children.put(
          name,
          new UnitView.Children(
              Optional.ofNullable(pods.get(name)),
              Optional.ofNullable(documents.get(Names.instanceConfigMap(name))),
              claims));
    }
    return children;
  }
}
