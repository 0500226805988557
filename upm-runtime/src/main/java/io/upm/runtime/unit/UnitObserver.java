package io.upm.runtime.unit;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.upm.api.Backup;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.RestoreFromSpec;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.operations.NamespaceReader;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.SharedConfig;
import io.upm.runtime.snapshot.SnapshotState;
import io.upm.runtime.validation.ParameterValues;
import io.upm.spi.instance.Health;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the inputs of a decision about a Unit, from informer caches where possible. */
final class UnitObserver {
  private final KubernetesClient client;
  private final EngineRegistry engines;
  private final Agents agents;
  private final PlacementReader placement;
  private final ClusterIdReader clusterId;
  private final AgentImage agentImage;
  private final InstantSource clock;
  private final BooleanSupplier watchesCalls;

  /**
   * Creates an observer.
   *
   * @param watchesCalls whether GrpcCalls are watched
   */
  UnitObserver(
      ReconcilerEnvironment environment,
      EngineRegistry engines,
      Agents agents,
      AgentImage agentImage,
      PlacementReader placement,
      BooleanSupplier watchesCalls) {
    this.client = environment.client();
    this.engines = engines;
    this.agents = agents;
    this.placement = placement;
    this.clusterId = new ClusterIdReader(client);
    this.agentImage = agentImage;
    this.clock = environment.clock();
    this.watchesCalls = watchesCalls;
  }

  UnitView observe(Unit unit, Context<Unit> context) {
    Optional<String> type = EngineContainer.of(unit).map(EngineContainer::type);
    var key = UnitKey.of(unit);
    UnitView.Children children = children(unit, context);
    Optional<AgentView> agent = agents.view(key);
    Optional<Engine> engine =
        type.flatMap(name -> engines.find(name, UnitLabels.pluginVersion(unit), SetRef.of(unit)));
    return new UnitView(
        unit,
        engine,
        sources(unit, type.orElse("")),
        children,
        placement.observe(unit, children),
        agent,
        agentImage,
        RestoreCalls.needsBackup(unit, children, agent) ? backup(unit) : Optional.empty(),
        engine.flatMap(one -> snapshot(unit, one, children)),
        engine.filter(_ -> LostData.isEmpty(agent)).map(one -> copies(unit, one)).orElse(List.of()),
        clock.instant());
  }

  private Optional<SnapshotState> snapshot(Unit unit, Engine engine, UnitView.Children children) {
    return Optional.ofNullable(unit.getSpec().restoreFrom())
        .map(RestoreFromSpec::snapshot)
        .filter(_ -> !children.claims().containsKey(VolumeOrigin.dataClaim(unit, engine)))
        .flatMap(name ->
            SnapshotState.find(
                new NamespaceReader(client, unit.getMetadata().getNamespace()), name));
  }

  private List<Health> copies(Unit unit, Engine engine) {
    return LostData.copies(unit, engine).stream()
        .flatMap(name -> agents.view(new UnitKey(unit.getMetadata().getNamespace(), name)).stream())
        .filter(AgentView::connected)
        .flatMap(agent -> agent.report().stream())
        .filter(report -> report.process() == AgentView.Process.RUNNING)
        .map(AgentView.Report::health)
        .toList();
  }

  private UnitView.Children children(Unit unit, Context<Unit> context) {
    String name = unit.getMetadata().getName();
    // On a cache miss, ask the API server, so that a stale cache never causes a revision to be
    // reused. A Unit that was never reconciled is exempt, because its ConfigMap is only created,
    // never updated.
    Optional<ConfigMap> configMap =
        findSecondary(context, ConfigMap.class, Names.instanceConfigMap(name))
            .or(() ->
                unit.getStatus() == null
                    ? Optional.empty()
                    : configMap(unit, Names.instanceConfigMap(name)));
    return new UnitView.Children(
        findSecondary(context, Pod.class, name),
        configMap,
        context
            .getSecondaryResourcesAsStream(PersistentVolumeClaim.class)
            .collect(Collectors.toMap(claim -> claim.getMetadata().getName(), Function.identity())),
        watchesCalls.getAsBoolean()
            ? context.getSecondaryResourcesAsStream(GrpcCall.class).toList()
            : List.of());
  }

  private Optional<Backup> backup(Unit unit) {
    return Optional.ofNullable(unit.getSpec().restoreFrom())
        .map(RestoreFromSpec::backup)
        .map(name ->
            client
                .resources(Backup.class)
                .inNamespace(unit.getMetadata().getNamespace())
                .withName(name)
                .get())
        .filter(backup -> backup.getSpec() != null);
  }

  private UnitView.Sources sources(Unit unit, String type) {
    var missing = new ArrayList<String>();
    Map<String, JsonNode> parameters =
        ParameterValues.merged(
            SharedConfig.parameters(data(unit, unit.getSpec().configTemplateName(), missing), type),
            SharedConfig.parameters(data(unit, unit.getSpec().configValueName(), missing), type));
    var ports = SharedConfig.ports(data(unit, unit.getSpec().sharedConfigName(), missing), type);
    return new UnitView.Sources(parameters, ports, missing, clusterId.read());
  }

  private Map<String, String> data(Unit unit, @Nullable String name, ArrayList<String> missing) {
    if (name == null || name.isEmpty()) {
      return Map.of();
    }
    Optional<ConfigMap> map = configMap(unit, name);
    if (map.isEmpty()) {
      missing.add(name);
    }
    return map.map(ConfigMap::getData).orElse(Map.of());
  }

  private Optional<ConfigMap> configMap(Unit unit, String name) {
    return Optional.ofNullable(
        client.configMaps().inNamespace(unit.getMetadata().getNamespace()).withName(name).get());
  }

  private static <T extends HasMetadata> Optional<T> findSecondary(
      Context<Unit> context, Class<T> type, String name) {
    return context
        .getSecondaryResourcesAsStream(type)
        .filter(object -> name.equals(object.getMetadata().getName()))
        .findFirst();
  }
}
