package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kafka.engine.KafkaLifecycle;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.TopologyReport;
import io.upm.testkit.engine.LiveNodes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Three healthy combined nodes, whose observation a test changes. */
final class ObservedCluster {
  private static final List<Integer> IDS = List.of(0, 1, 2);

  final Map<String, Health> agents = new HashMap<>();
  final Set<Integer> live = new HashSet<>();
  final Set<Integer> answering = new HashSet<>();
  final Set<Integer> caughtUp = new HashSet<>();
  final Set<Integer> voters = new HashSet<>(IDS);
  final Map<String, PartitionState> partitions = new TreeMap<>();
  final Map<String, Integer> minInSync = new HashMap<>();

  /** The reasons of the persisted changes, which the runtime publishes as Events. */
  final List<String> events = new ArrayList<>();

  boolean hasActiveController = true;
  Instant now = Instant.EPOCH;

  private final KafkaCluster manager = new KafkaCluster();
  private Memory memory =
      Memory.EMPTY.withSource("kf-0").with("cluster", "ours").with("balanced", "0,1,2");
  private KafkaClusterSpec spec;

  ObservedCluster() {
    List<Endpoint> units =
        IDS.stream()
            .map(id ->
                new Endpoint("kf-" + id, "kf-%s.kf-headless-svc.shop.svc".formatted(id), 9092))
            .toList();
    SetView set =
        SetView.of("kf", "combined", units)
            .build()
            .withZones(units.stream().collect(Collectors.toMap(Endpoint::name, _ -> "")));
    spec = manager.specFor(set, Optional.empty()).orElseThrow();
    IDS.forEach(this::start);
  }

  /** Returns the first decision that does more than persist state. */
  static Decision decideAfterRemembering(
      KafkaClusterSpec spec, KafkaObservation observation, Memory memory) {
    Decision decision = new KafkaCluster().decide(spec, observation, memory);
    return decision instanceof Decision.Remember remember
        ? decideAfterRemembering(spec, observation, remember.memory())
        : decision;
  }

  void start(int id) {
    report(id, /* ready= */ true);
    List.of(live, answering, caughtUp).forEach(ids -> ids.add(id));
  }

  void runUnready(int id) {
    report(id, /* ready= */ false);
  }

  private void report(int id, boolean ready) {
    var facts =
        Map.of(KafkaLifecycle.CONTROLLER, "0", KafkaVolumeState.FACT, intactVolume(id).text());
    agents.put("kf-" + id, new Health(true, ready, "", "", facts, Map.of()));
  }

  /** Ends the server. Kafka hasn't noticed that yet. */
  void kill(int id) {
    agents.put(
        "kf-" + id, Health.down("").withFact(KafkaVolumeState.FACT, intactVolume(id).text()));
    answering.remove(id);
  }

  void stop(int id) {
    kill(id);
    live.remove(id);
    caughtUp.remove(id);
  }

  void loseVolume(int id, String token) {
    stop(id);
    voters.remove(id);
    var empty = new KafkaVolumeState(token, "", "combined", "", "", true);
    addFact(id, KafkaVolumeState.FACT, empty.text());
  }

  void addFact(int id, String name, String value) {
    agents.computeIfPresent("kf-" + id, (_, health) -> health.withFact(name, value));
  }

  private static KafkaVolumeState intactVolume(int id) {
    return new KafkaVolumeState("used" + id, "ours", "combined", ",,0,0", "d" + id, false);
  }

  /** Sets a topic's only partition. The first in-sync replica leads, if there is one. */
  void partition(String topic, List<Integer> replicas, List<Integer> inSync) {
    int leader = inSync.isEmpty() ? -1 : inSync.getFirst();
    partitions.put(
        topic, new PartitionState(topic, 0, leader, replicas, inSync, List.of(), List.of()));
    minInSync.putIfAbsent(topic, 2);
  }

  void unguard(String topic) {
    spec =
        new KafkaClusterSpec(
            spec.secret(),
            spec.aesSecret(),
            spec.roles(),
            spec.members(),
            spec.leaving(),
            spec.rebalance(),
            List.of(topic),
            spec.upgradeHoldSeconds(),
            spec.acceptDataLoss(),
            spec.service());
  }

  /** Reconciles until a decision does more than persist state. */
  Decision reconcile() {
    if (manager.decide(spec, observe(), memory) instanceof Decision.Remember remember) {
      memory = remember.memory();
      events.add(remember.reason());
      return reconcile();
    }
    return manager.decide(spec, observe(), memory);
  }

  Decision reconcileAfter(int seconds) {
    reconcile();
    now = now.plusSeconds(seconds);
    return reconcile();
  }

  /** Runs the command that status prints, and returns the next decision. */
  Decision accept() {
    spec = ProposedRecovery.of(reconcile()).orElseThrow().acceptIn(spec);
    return reconcile();
  }

  void setConsent(String value) {
    spec = new ProposedRecovery(value).acceptIn(spec);
  }

  TopologyReport status() {
    return manager.report(spec, observe(), memory);
  }

  String restartBlocker(int id) {
    return String.valueOf(status().nodes().get(id).details().get(NodeReport.NEEDED));
  }

  String replacementObstacle(int id) {
    var nodes = new LiveNodes(List.of(), Map.of(), _ -> {});
    return manager.replacementObstacle(spec, observe(), memory, "kf-" + id, nodes).orElse("");
  }

  private KafkaObservation observe() {
    List<QuorumState.QuorumReplica> replicas =
        voters.stream()
            .map(id -> new QuorumState.QuorumReplica(id, "d" + id, true, caughtUp.contains(id)))
            .toList();
    Optional<QuorumState> quorum =
        Optional.of(new QuorumState(0, 1, replicas)).filter(_ -> hasActiveController);
    var answers = new HashMap<String, Reading<KafkaNodeState>>();
    answering.forEach(id ->
        answers.put("kf-" + id, Reading.of(new KafkaNodeState("ours", live, 21, 21, quorum), now)));
    var settings = new HashMap<String, Map<String, DynamicConfigs.Value>>();
    minInSync.forEach((topic, minimum) ->
        settings.put(
            topic,
            Map.of(BrokersState.MIN_ISR, new DynamicConfigs.Value(minimum.toString(), true))));
    var brokers =
        new BrokersState(
            "kf-0", live, Set.of(), List.copyOf(partitions.values()), settings, Optional.empty());
    return new KafkaObservation(agents, answers, quorum, quorum.map(_ -> brokers), now);
  }
}
