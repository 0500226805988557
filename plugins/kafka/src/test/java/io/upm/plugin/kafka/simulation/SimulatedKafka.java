package io.upm.plugin.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kafka.cluster.BrokersState;
import io.upm.plugin.kafka.cluster.KafkaClusterSpec;
import io.upm.plugin.kafka.cluster.KafkaObservation;
import io.upm.plugin.kafka.cluster.KafkaSteps;
import io.upm.plugin.kafka.engine.KafkaLifecycle;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.plugin.kafka.engine.NodePlacement;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Models Kafka 3.9 as far as the topology relies on it. Losing an acknowledged record without
 * consent fails the test. Like Kafka 4, it may forget which replica of an offline partition is
 * eligible.
 */
final class SimulatedKafka {
  final List<Server> servers = IntStream.range(0, 6).mapToObj(Server::new).toList();
  final List<Log> logs = new ArrayList<>();
  final Map<Integer, String> voters = new TreeMap<>();
  final Set<Integer> live = new TreeSet<>();
  final Set<Integer> registered = new TreeSet<>();

  /** The topic settings. A key is the topic and the setting's name, separated by a space. */
  final Map<String, String> settings = new TreeMap<>();

  private Instant now = Instant.EPOCH;
  private int names;
  private int leader;
  private String cluster = "";

  /** A unit: its volume, and whether it has a Pod and a server. */
  final class Server {
    final int id;
    KafkaVolumeState note = blank();
    boolean pod;
    boolean runs;

    Server(int id) {
      this.id = id;
    }

    String name() {
      return "kf-" + id;
    }

    boolean isReady() {
      return runs
          && live.contains(id)
          && logs.stream().noneMatch(log -> log.state().isOutOfSyncOn(id));
    }

    boolean votes() {
      return note.directoryId().equals(voters.get(id));
    }
  }

  /** A partition, and the brokers that have all of its acknowledged records. */
  static final class Log {
    final String topic;
    final int index;
    final Set<Integer> inSync = new TreeSet<>();
    final Set<Integer> complete = new TreeSet<>();
    List<Integer> replicas;
    List<Integer> target;
    int leader;

    Log(String topic, int index, List<Integer> replicas) {
      this.topic = topic;
      this.index = index;
      this.replicas = replicas;
      this.target = replicas;
      inSync.addAll(replicas);
      complete.addAll(replicas);
      leader = replicas.getFirst();
    }

    List<Integer> all() {
      return Stream.concat(target.stream(), replicas.stream()).distinct().toList();
    }

    PartitionState state() {
      return new PartitionState(
          topic,
          index,
          leader,
          all(),
          List.copyOf(inSync),
          target.stream().filter(id -> !replicas.contains(id)).toList(),
          replicas.stream().filter(id -> !target.contains(id)).toList());
    }
  }

  KafkaVolumeState blank() {
    return new KafkaVolumeState("token" + ++names, "", KafkaEngine.COMBINED, "", "", true);
  }

  boolean hasQuorum() {
    return servers.stream().filter(one -> one.runs && one.votes()).count() > voters.size() / 2;
  }

  int minimum(Log log) {
    return Integer.parseInt(settings.getOrDefault(log.topic + " " + BrokersState.MIN_ISR, "2"));
  }

  boolean takesWrites(Log log) {
    return log.leader >= 0 && log.inSync.size() >= Math.min(minimum(log), log.all().size());
  }

  /** Runs a random part of Kafka's background work. */
  void tick(Random random) {
    now = now.plusSeconds(2);
    if (hasQuorum()) {
      if (!servers.get(leader).runs || !servers.get(leader).votes()) {
        leader =
            servers.stream().filter(one -> one.runs && one.votes()).findFirst().orElseThrow().id;
      }
      live.removeIf(id -> !servers.get(id).runs);
      logs.forEach(log ->
          log.inSync.stream().toList().stream()
              .filter(id -> !live.contains(id) && log.inSync.size() > 1)
              .forEach(log.inSync::remove));
      servers.stream().filter(one -> one.runs).forEach(one -> live.add(one.id));
      registered.addAll(live);
      logs.forEach(log -> replicate(log, random));
    }
    servers.stream()
        .filter(one ->
            one.pod
                && !one.note.blank()
                && !one.note.placement().equals(NodePlacement.RETIRED)
                && random.nextBoolean())
        .forEach(one -> one.runs = true);
  }

  private void replicate(Log log, Random random) {
    log.leader =
        log.all().stream()
            .filter(id -> log.inSync.contains(id) && live.contains(id))
            .findFirst()
            .orElse(-1);
    if (log.leader < 0) {
      if (log.all().size() == 1 && random.nextInt(10) == 0) {
        log.inSync.clear();
      }
      return;
    }
    if (!log.complete.contains(log.leader)) {
      throw new AssertionError("its leader lacks what was acknowledged: " + log.state());
    }
    log.all().stream()
        .filter(id -> live.contains(id) && random.nextInt(3) == 0)
        .forEach(log.inSync::add);
    if (log.inSync.containsAll(log.target)) {
      log.replicas = log.target;
      log.inSync.retainAll(log.target);
      log.leader = log.inSync.contains(log.leader) ? log.leader : log.target.getFirst();
    }
    log.complete.addAll(log.inSync);
    log.complete.retainAll(takesWrites(log) ? log.inSync : log.all());
  }

  void place(Decision.Call call) {
    Server server = servers.get(Integer.parseInt(call.node().substring(3)));
    String wanted = call.parameters().getOrDefault("cluster", "");
    String directory =
        server.note.directoryId().isEmpty() ? "directory" + ++names : server.note.directoryId();
    if (server.note.token().equals(wanted)) {
      assertThat(cluster).as("a cluster that was founded before").isEmpty();
      cluster = wanted;
      voters.put(server.id, directory);
    }
    server.runs = false;
    server.note =
        new KafkaVolumeState(
            "token" + ++names,
            wanted,
            KafkaEngine.COMBINED,
            call.parameters().getOrDefault("place", ""),
            directory,
            false);
  }

  void perform(Step step) {
    switch (step.kind()) {
      case KafkaSteps.ADD_VOTER ->
          voters.putIfAbsent(Integer.valueOf(step.argument("id")), step.argument("directory"));
      case KafkaSteps.REMOVE_VOTER ->
          voters.remove(Integer.valueOf(step.argument("id")), step.argument("directory"));
      case KafkaSteps.UNREGISTER -> registered.remove(Integer.valueOf(step.argument("id")));
      case KafkaSteps.ELECT ->
          logs.forEach(log ->
              Optional.ofNullable(step.arguments().get(log.topic + " " + log.index))
                  .ifPresent(units -> elect(log, NamesFact.split(units))));
      case KafkaSteps.CONFIGURE -> {
        settings.putAll(step.arguments());
        settings.values().removeIf(String::isEmpty);
      }
      default ->
          logs.forEach(log ->
              Optional.ofNullable(step.arguments().get(log.topic + " " + log.index))
                  .ifPresent(to -> move(log, NamesFact.split(to))));
    }
    assertThat(hasQuorum()).as("a quorum after %s", step).isTrue();
  }

  /** A complete replica has the highest epoch and offset; without one, any other is elected. */
  private static void elect(Log log, List<String> units) {
    int best =
        units.stream()
            .map(unit -> Integer.valueOf(unit.substring(3)))
            .max(Comparator.comparing(log.complete::contains))
            .orElseThrow();
    log.inSync.clear();
    log.inSync.add(best);
  }

  private void move(Log log, List<String> to) {
    boolean took = takesWrites(log);
    boolean whole = log.inSync.containsAll(log.replicas);
    log.target = to.isEmpty() ? log.replicas : to.stream().map(Integer::valueOf).toList();
    if (log.inSync.stream().anyMatch(log.all()::contains)) {
      log.inSync.retainAll(log.all());
    }
    assertThat(log.target).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(log.replicas.size());
    assertThat(takesWrites(log) || !took || !whole)
        .as("%s takes writes while it moves", log.state())
        .isTrue();
  }

  KafkaObservation observe(KafkaClusterSpec spec) {
    var agents = new HashMap<String, Health>();
    var answers = new HashMap<String, Reading<KafkaNodeState>>();
    List<Server> serving =
        servers.stream().filter(one -> one.runs && live.contains(one.id)).toList();
    Optional<QuorumState> quorum =
        Optional.of(quorum())
            .filter(_ ->
                hasQuorum()
                    && servers.get(leader).runs
                    && servers.get(leader).votes()
                    && !serving.isEmpty());
    servers.stream()
        .filter(one -> one.pod)
        .forEach(one ->
            agents.put(
                one.name(),
                new Health(
                    one.runs,
                    one.isReady(),
                    "",
                    "",
                    Map.of(
                        KafkaVolumeState.FACT,
                        one.note.text(),
                        KafkaLifecycle.CONTROLLER,
                        String.valueOf(one.runs && hasQuorum() ? leader : -1)),
                    Map.of())));
    serving.forEach(one ->
        answers.put(
            one.name(), Reading.of(new KafkaNodeState(cluster, live, 21, 21, quorum), now)));
    var configs = new HashMap<String, Map<String, DynamicConfigs.Value>>();
    logs.forEach(log ->
        configs.put(
            log.topic,
            new HashMap<>(Map.of(BrokersState.MIN_ISR, new DynamicConfigs.Value("2", true)))));
    settings.forEach((key, value) ->
        configs
            .computeIfAbsent(key.split(" ", 2)[0], _ -> new HashMap<>())
            .put(key.split(" ", 2)[1], new DynamicConfigs.Value(value, false)));
    List<PartitionState> partitions = logs.stream().map(Log::state).toList();
    return new KafkaObservation(
        agents,
        answers,
        quorum,
        quorum.map(_ ->
            new BrokersState(
                spec.members().getFirst().name(),
                Set.copyOf(live),
                Set.copyOf(registered),
                partitions,
                configs,
                Optional.empty())),
        now);
  }

  private QuorumState quorum() {
    var readers = new ArrayList<QuorumState.QuorumReplica>();
    voters.forEach((id, directory) ->
        readers.add(
            new QuorumState.QuorumReplica(
                id, directory, true, servers.get(id).runs && servers.get(id).votes())));
    servers.stream()
        .filter(one -> one.runs && !one.votes())
        .forEach(one ->
            readers.add(
                new QuorumState.QuorumReplica(one.id, one.note.directoryId(), false, true)));
    return new QuorumState(leader, 1, readers);
  }
}
