package io.upm.plugin.elasticsearch.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.action.AdmitNode;
import io.upm.plugin.elasticsearch.action.RecoverNode;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.elasticsearch.engine.StartPermit;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import io.upm.testkit.simulation.GuardProperty;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/**
 * A model of one UnitSet's nodes, with two copies of one shard, on which the manager's decisions
 * are carried out.
 */
@NullUnmarked
final class SimulatedNodeSet {
  final Map<String, VolumeState> volumes = new TreeMap<>();
  final Map<String, StartPermit> permits = new TreeMap<>();
  final Set<String> down = new TreeSet<>();
  final Set<String> copies = new TreeSet<>();
  final Set<String> excluded = new TreeSet<>();
  final Set<String> votingExclusions = new TreeSet<>();

  /** The data nodes of other UnitSets. */
  final Set<String> otherNodes = new TreeSet<>();

  final List<String> recoveries = new ArrayList<>();
  Memory memory = Memory.EMPTY;
  Optional<String> activity = Optional.empty();
  Optional<String> consent = Optional.empty();
  int units;
  int bootstraps;

  /** The names of the voters, by the ids of their volumes. */
  private final Map<String, String> voters = new TreeMap<>();

  /** A server reads its permit only when it starts. */
  private final Map<String, StartPermit> startedWith = new TreeMap<>();

  private final ElasticsearchCluster manager = new ElasticsearchCluster();
  private Optional<ElasticsearchClusterSpec> spec = Optional.empty();
  private String uuid = "";
  private int created;

  SimulatedNodeSet(int units) {
    this.units = units;
  }

  void loseVolume(String unit) {
    volumes.put(unit, new VolumeState("volume" + ++created, "", "", 0));
    permits.remove(unit);
    copies.remove(unit);
  }

  Decision settle() {
    for (int round = 0; round < 40; round++) {
      reconcile();
      advanceServers();
      removeReleased();
    }
    return reconcile();
  }

  Decision reconcile() {
    Decision decision = manager.decide(spec(), observe(), memory);
    switch (decision) {
      case Decision.Remember remember -> memory = remember.memory();
      case Decision.Call call when call.parameters().containsKey("zone") -> admit(call);
      case Decision.Call call -> recover(call.node(), call.parameters().get("command"));
      case Decision.Perform(Step step) ->
          perform(step.kind(), NamesFact.split(step.argument("nodes")));
      default -> {}
    }
    return decision;
  }

  static GuardProperty<ElasticsearchClusterSpec, ElasticsearchObservation> guards() {
    return new GuardProperty<>(new ElasticsearchCluster())
        .withNodeSource("agents")
        .withNodeSource("states")
        .withClusterSource("clusterState")
        .withClusterSource("joined")
        .withDestructiveDecisions((decision, before) ->
            decision instanceof Decision.Remember next
                ? !ElasticsearchSituation.RELEASED
                    .in(before)
                    .containsAll(ElasticsearchSituation.RELEASED.in(next.memory()))
                : decision instanceof Decision.Call call && !call.action().equals(AdmitNode.NAME));
  }

  void check(GuardProperty<ElasticsearchClusterSpec, ElasticsearchObservation> guards) {
    guards.check(spec(), observe(), memory);
  }

  Set<String> voterNames() {
    return Set.copyOf(voters.values());
  }

  TopologyReport report() {
    return manager.report(spec(), observe(), memory);
  }

  String restartBlocker(int ordinal) {
    return (String) report().nodes().get(ordinal).details().get(NodeReport.NEEDED);
  }

  /**
   * Does what the host does with units that the spec doesn't name, and checks that they are not
   * needed.
   */
  void removeReleased() {
    List<String> named = ElasticsearchClusterSpec.names(spec().allMembers());
    for (String unit : List.copyOf(volumes.keySet())) {
      if (!named.contains(unit) && (!nodes().contains(unit) || report().ready())) {
        assertThat(copies).as("the units with a copy").doesNotContain(unit);
        assertThat(nodes().contains(unit) && voters.containsKey(volumes.get(unit).id()))
            .as("%s votes", unit)
            .isFalse();
        volumes.remove(unit);
        permits.remove(unit);
      }
    }
  }

  void advanceServers() {
    for (String unit : running()) {
      if (startedWith.get(unit).bootstrap() && volumes.get(unit).isEmpty()) {
        bootstraps++;
        startCluster(unit);
        copies.add(unit);
      }
    }
    if (!hasQuorum()) {
      return;
    }
    running().stream()
        .filter(unit -> volumes.get(unit).clusterUuid().isEmpty())
        .forEach(this::join);
    List<String> eligible =
        nodes().stream()
            .filter(unit ->
                !votingExclusions.contains(unit)
                    && !votingExclusions.contains(volumes.get(unit).id()))
            .toList();
    if (!eligible.isEmpty()
        && (eligible.size() >= 3
            || voters.values().stream().anyMatch(votingExclusions::contains))) {
      voters.clear();
      eligible.stream()
          .limit(eligible.size() - (eligible.size() + 1) % 2)
          .forEach(unit -> voters.put(volumes.get(unit).id(), unit));
    }
    Optional<String> misplaced =
        copies.stream()
            .filter(unit -> excluded.contains(unit) || !nodes().contains(unit))
            .findFirst();
    if (copies.stream().anyMatch(nodes()::contains)
        && (copies.size() < 2 || misplaced.isPresent())) {
      nodes().reversed().stream()
          .filter(unit -> !excluded.contains(unit) && !copies.contains(unit))
          .findFirst()
          .ifPresent(target -> {
            misplaced.ifPresent(copies::remove);
            copies.add(target);
          });
    }
  }

  private void admit(Decision.Call call) {
    StartPermit permit = StartPermit.from(call.parameters()).orElseThrow();
    if (permits.put(call.node(), permit) == null || call.action().equals(AdmitNode.WITH_RESTART)) {
      startedWith.put(call.node(), permit);
    }
  }

  private void perform(String kind, List<String> names) {
    switch (kind) {
      case ElasticsearchSteps.EXCLUDE_SHARDS -> {
        excluded.clear();
        excluded.addAll(names);
      }
      case ElasticsearchSteps.EXCLUDE_VOTERS -> votingExclusions.addAll(names);
      case ElasticsearchSteps.EXCLUDE_ABSENT_VOTERS -> {
        names.forEach(voters::remove);
        votingExclusions.addAll(names);
      }
      default -> {
        votingExclusions.clear();
        votingExclusions.addAll(names);
      }
    }
  }

  private void recover(String unit, String command) {
    recoveries.add(command + " " + unit);
    volumes.put(unit, new VolumeState(volumes.get(unit).id(), "", "9.5.3", 0));
    if (command.equals(RecoverNode.BOOTSTRAP)) {
      startCluster(unit);
    }
  }

  private void startCluster(String unit) {
    uuid = "cluster" + ++created;
    voters.clear();
    voters.put(volumes.get(unit).id(), unit);
    join(unit);
  }

  private void join(String unit) {
    volumes.put(unit, new VolumeState(volumes.get(unit).id(), uuid, "9.5.3", 1));
  }

  private List<String> running() {
    return permits.keySet().stream().filter(unit -> !down.contains(unit)).toList();
  }

  private boolean hasQuorum() {
    return running().stream().filter(unit -> voters.containsKey(volumes.get(unit).id())).count() * 2
        > voters.size();
  }

  private List<String> nodes() {
    return hasQuorum()
        ? running().stream().filter(unit -> volumes.get(unit).clusterUuid().equals(uuid)).toList()
        : List.of();
  }

  private ElasticsearchClusterSpec spec() {
    List<Endpoint> endpoints =
        IntStream.range(0, units)
            .mapToObj(ordinal -> new Endpoint("es-" + ordinal, "es-" + ordinal, 9200))
            .toList();
    endpoints.stream()
        .map(Endpoint::name)
        .filter(unit -> !volumes.containsKey(unit))
        .forEach(this::loseVolume);
    SetView set =
        SetView.of("es", "cluster", endpoints)
            .build()
            .withZones(
                volumes.keySet().stream()
                    .collect(Collectors.toMap(unit -> unit, unit -> "zone-of-" + unit)));
    spec =
        manager
            .specFor(set, spec, memory)
            .map(next ->
                new ElasticsearchClusterSpec(
                    "es",
                    next.joins(),
                    next.members(),
                    next.leaving(),
                    next.masterEligible(),
                    next.restarting(),
                    false,
                    false,
                    consent,
                    next.service()));
    return spec.orElseThrow();
  }

  private ElasticsearchObservation observe() {
    List<String> nodes = nodes();
    String master =
        nodes.stream()
            .filter(unit -> voters.containsKey(volumes.get(unit).id()))
            .findFirst()
            .orElse("");
    var agents = new HashMap<String, Health>();
    var states = new HashMap<String, Reading<LocalClusterState>>();
    volumes.forEach((unit, volume) -> {
      var facts = new HashMap<>(volume.facts());
      Optional.ofNullable(permits.get(unit)).ifPresent(permit -> facts.putAll(permit.facts()));
      agents.put(unit, new Health(true, nodes.contains(unit), "", "", facts, Map.of()));
    });
    agents.keySet().removeAll(down);
    nodes.forEach(unit ->
        states.put(unit, Reading.of(new LocalClusterState(uuid, master, 1), Instant.EPOCH)));
    return new ElasticsearchObservation(
        agents,
        states,
        nodes.isEmpty()
            ? Reading.unknown(Instant.EPOCH, "No master")
            : Reading.of(clusterState(nodes, master), Instant.EPOCH),
        Map.of(),
        Instant.EPOCH);
  }

  /** Replaces the ids of the nodes that are in the cluster with their names. */
  private Set<String> namesOf(Set<String> ids, List<String> nodes) {
    return ids.stream()
        .map(id ->
            nodes.stream().filter(unit -> volumes.get(unit).id().equals(id)).findFirst().orElse(id))
        .collect(Collectors.toSet());
  }

  private ClusterState clusterState(List<String> nodes, String master) {
    List<String> active = copies.stream().filter(nodes::contains).toList();
    List<ShardCopy> shards =
        IntStream.range(0, 2)
            .mapToObj(copy ->
                copy < active.size()
                    ? new ShardCopy("logs", 0, copy == 0, "STARTED", active.get(copy), "", "")
                    : new ShardCopy(
                        "logs",
                        0,
                        copy == 0,
                        "UNASSIGNED",
                        "",
                        "",
                        copy < copies.size() ? "NODE_LEFT" : "INDEX_CREATED"))
            .toList();
    return new ClusterState(
        uuid,
        master,
        List.of("red", "yellow", "green").get(active.size()),
        Stream.concat(nodes.stream(), otherNodes.stream()).collect(Collectors.toSet()),
        new VotingState(
            master,
            Set.copyOf(nodes),
            namesOf(voters.keySet(), nodes),
            namesOf(votingExclusions, nodes)),
        shards,
        Set.copyOf(excluded),
        activity,
        Optional.empty(),
        Optional.empty());
  }
}
