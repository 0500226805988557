package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.NodeMode;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.OperatorIdentity;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.engine.NodeProbe;
import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.kit.topology.SpecProblems;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyDescriptor;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The topology manager for the nodes that one UnitSet contributes to a cluster. {@link
 * ElasticsearchDecide} makes its decisions.
 */
public final class ElasticsearchCluster
    implements TopologyManager<ElasticsearchClusterSpec, ElasticsearchObservation> {
  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration CLUSTER_TIMEOUT = Duration.ofSeconds(20);
  private static final TopologyDescriptor<ElasticsearchClusterSpec> DESCRIPTOR =
      new TopologyDescriptor<>(
          ElasticsearchEngine.KIND,
          "elasticsearchclusters",
          "esc",
          ElasticsearchClusterSpec.class,
          "compose-operator/elasticsearch-cluster",
          ElasticsearchReport.ROLES,
          List.of(new TopologyDescriptor.Column("JOINS", ".spec.joins")));

  @Override
  public TopologyDescriptor<ElasticsearchClusterSpec> descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public List<Problem> validate(ElasticsearchClusterSpec spec) {
    var problems = new SpecProblems();
    problems.numbered(spec.members(), spec.leaving(), (_, _) -> {});
    problems.serviceType(spec.service().type());
    problems.require(
        !spec.drain() || spec.joins().isPresent(),
        "spec.drain",
        "true",
        "false, because the cluster's other nodes find their master through this UnitSet");
    return problems.list();
  }

  @Override
  public boolean hasReadOnlyService() {
    return false;
  }

  @Override
  public List<String> follows(ElasticsearchClusterSpec spec) {
    return spec.joins().stream().toList();
  }

  @Override
  public ElasticsearchObservation observe(ElasticsearchClusterSpec spec, Nodes nodes) {
    var agents = new HashMap<String, Health>();
    nodes.all().forEach(node -> node.health().ifPresent(health -> agents.put(node.name(), health)));
    Map<String, Reading<LocalClusterState>> states =
        nodes.readAll(
            NODE_TIMEOUT,
            node ->
                LocalClusterState.read(
                    connect(nodes, node),
                    EngineVersion.parse(node.fact(NodeProbe.VERSION).orElse("0"))));
    Map<String, Object> joinedSetDetails =
        spec.joins()
            .flatMap(name -> nodes.report(name).value())
            .flatMap(followed -> followed.report().nodes().stream().findFirst())
            .map(NodeReport::details)
            .orElse(Map.of());
    return new ElasticsearchObservation(
        agents, states, readClusterState(spec, nodes, states), joinedSetDetails, nodes.now());
  }

  /**
   * Reads the cluster state through a node that has an elected master. It picks the cluster that
   * most units belong to, and in it the node with the highest cluster state version.
   */
  private static Reading<ClusterState> readClusterState(
      ElasticsearchClusterSpec spec,
      Nodes nodes,
      Map<String, Reading<LocalClusterState>> readings) {
    var states = new TreeMap<String, LocalClusterState>();
    readings.forEach((unit, reading) ->
        reading
            .value()
            .filter(LocalClusterState::hasMaster)
            .ifPresent(state -> states.put(unit, state)));
    Comparator<LocalClusterState> byClusterSizeThenVersion =
        Comparator.comparingLong((LocalClusterState state) ->
                states.values().stream()
                    .filter(other -> other.clusterUuid().equals(state.clusterUuid()))
                    .count())
            .thenComparingLong(LocalClusterState::version);
    Optional<String> queriedUnit =
        states.entrySet().stream()
            .max(Map.Entry.comparingByValue(byClusterSizeThenVersion))
            .map(Map.Entry::getKey);
    if (queriedUnit.isEmpty()) {
      boolean answered = readings.values().stream().anyMatch(Reading::known);
      return Reading.unknown(
          nodes.now(),
          answered
              ? "No unit has an elected master"
              : new TreeMap<>(readings).values().stream().map(Reading::why).findFirst().orElse(""));
    }
    try {
      return Reading.of(
          nodes.on(
              queriedUnit.get(),
              CLUSTER_TIMEOUT,
              node -> new ClusterStateReader(connect(nodes, node), spec).read(node.name())),
          nodes.now());
    } catch (PluginException e) {
      return Reading.unknown(nodes.now(), String.valueOf(e.getMessage()));
    }
  }

  private static RestApi connect(Nodes nodes, Node node) {
    return new OperatorIdentity(nodes.credential(SetGroup.OPERATOR).password())
        .connect(
            node.endpoint().host(),
            node.endpoint().port(),
            NamesFact.split(node.fact(NodeProbe.CERTIFICATES).orElse("")));
  }

  @Override
  public Decision decide(
      ElasticsearchClusterSpec spec, ElasticsearchObservation observed, Memory memory) {
    return new ElasticsearchDecide(new ElasticsearchSituation(spec, observed, memory))
        .next()
        .orElseGet(Decision.Nothing::new);
  }

  @Override
  public void act(Step step, ElasticsearchClusterSpec spec, Nodes nodes) {
    nodes.on(
        step.node(),
        CLUSTER_TIMEOUT,
        node -> ElasticsearchSteps.perform(step, spec, connect(nodes, node)));
  }

  @Override
  public TopologyReport report(
      ElasticsearchClusterSpec spec, ElasticsearchObservation observed, Memory memory) {
    return new ElasticsearchReport(new ElasticsearchSituation(spec, observed, memory)).report();
  }

  @Override
  public Optional<String> successor(ElasticsearchClusterSpec spec, String node) {
    return ElasticsearchClusterSpec.names(spec.members()).stream()
        .filter(unit -> !unit.equals(node))
        .findFirst();
  }

  @Override
  public Optional<ElasticsearchClusterSpec> specFor(
      SetView set, Optional<ElasticsearchClusterSpec> current) {
    return specFor(set, current, Memory.EMPTY);
  }

  /**
   * Keeps a scaled-in unit in {@code spec.leaving} until {@link NodeDrain} has released it. The
   * runtime doesn't remove a unit that the spec names.
   */
  @Override
  public Optional<ElasticsearchClusterSpec> specFor(
      SetView set, Optional<ElasticsearchClusterSpec> current, Memory memory) {
    if (NodeMode.of(set.mode()) == NodeMode.STANDALONE || set.units().isEmpty()) {
      return Optional.empty();
    }
    List<ElasticsearchMember> members =
        set.units().stream().map(unit -> ElasticsearchMember.of(unit, set)).toList();
    Set<String> stayingOrReleased = ElasticsearchSituation.RELEASED.in(memory);
    stayingOrReleased.addAll(ElasticsearchClusterSpec.names(members));
    return Optional.of(
        new ElasticsearchClusterSpec(
            set.name(),
            memory.fact(ElasticsearchSituation.JOINS),
            members,
            current.stream()
                .flatMap(spec -> spec.allMembers().stream())
                .filter(member -> !stayingOrReleased.contains(member.name()))
                .toList(),
            NodeMode.of(set.mode()).isMasterEligible()
                ? set.zones().keySet().stream().sorted().toList()
                : List.of(),
            set.restarting(),
            current.filter(ElasticsearchClusterSpec::drain).isPresent(),
            current.filter(ElasticsearchClusterSpec::allowUnavailableShards).isPresent(),
            current.flatMap(ElasticsearchClusterSpec::acceptDataLoss),
            new ClientServices(set.serviceType())));
  }
}
