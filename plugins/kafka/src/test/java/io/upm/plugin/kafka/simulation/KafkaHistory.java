package io.upm.plugin.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.cluster.BrokersState;
import io.upm.plugin.kafka.cluster.KafkaCluster;
import io.upm.plugin.kafka.cluster.KafkaClusterSpec;
import io.upm.plugin.kafka.cluster.KafkaObservation;
import io.upm.plugin.kafka.cluster.KafkaSteps;
import io.upm.plugin.kafka.cluster.ProposedRecovery;
import io.upm.plugin.kafka.engine.NodePlacement;
import io.upm.plugin.kafka.simulation.SimulatedKafka.Log;
import io.upm.plugin.kafka.simulation.SimulatedKafka.Server;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import io.upm.testkit.engine.LiveNodes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One seeded history of a set: users scale and restart it, servers die, and volumes are lost.
 * Afterwards the set must converge.
 */
final class KafkaHistory {
  /** A rule of the topology that is disabled, to show that the histories detect its absence. */
  enum Omission {
    NONE,
    WAIT_FOR_A_LEADER,
    LOWER_THE_MINIMUM,
    GUARD_RESTARTS,
    DRAIN,
    RESTORE_SETTINGS,
    REMOVE_EMPTIED_VOTERS
  }

  /** Gets each state that the topology decides about. */
  interface Inspector {
    void inspect(KafkaClusterSpec spec, KafkaObservation observation, Memory memory);
  }

  private final KafkaCluster manager = new KafkaCluster();
  private final SimulatedKafka kafka = new SimulatedKafka();
  private final Set<Integer> away = new HashSet<>();
  private final Random random;
  private final Omission omission;
  private Optional<KafkaClusterSpec> spec = Optional.empty();
  private Memory memory = Memory.EMPTY;
  private TopologyReport report = new TopologyReport(List.of(), false, "");
  private int units = 3;
  private Inspector inspector = (_, _, _) -> {};

  KafkaHistory(long seed, Omission omission) {
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.omission = omission;
  }

  KafkaHistory inspectedBy(Inspector value) {
    inspector = value;
    return this;
  }

  void live() {
    for (int turn = 0; turn < 250; turn++) {
      turn();
      if (random.nextInt(4) == 0) {
        happen(kafka.servers.get(random.nextInt(units)));
      }
    }
    away.clear();
    Decision last = turn();
    for (int left = 600;
        left > 0
            && !(last instanceof Decision.Nothing
                && report.ready()
                && spec.orElseThrow().leaving().isEmpty());
        left--) {
      last = turn();
    }
    assertThat(report.ready()).as("at rest: %s, %s", report.message(), last).isTrue();
    assertThat(kafka.logs).as("all partitions are online").allMatch(log -> log.leader >= 0);
    assertThat(kafka.voters).hasSize(units < 5 ? 3 : 5);
    assertThat(kafka.registered).hasSize(units);
    assertThat(kafka.settings.keySet())
        .as("what the moves have left")
        .allMatch(key -> key.startsWith(" "));
  }

  private void happen(Server server) {
    switch (random.nextInt(9)) {
      case 0 -> units = 3 + random.nextInt(4);
      case 1 -> createTopic();
      case 2 -> server.runs = false;
      case 3 -> away.add(server.id);
      case 4, 5 -> away.clear();
      case 6 -> loseVolume(server);
      case 7 -> replaceVolume(server);
      default -> restart(server);
    }
  }

  private void createTopic() {
    String name = "topic" + kafka.logs.size();
    var brokers =
        new ArrayList<>(kafka.live.stream().filter(id -> kafka.servers.get(id).runs).toList());
    int copies = 1 + random.nextInt(3);
    for (int index = 0; index < 2 && kafka.hasQuorum() && brokers.size() >= copies; index++) {
      Collections.shuffle(brokers, random);
      kafka.logs.add(new Log(name, index, List.copyOf(brokers.subList(0, copies))));
    }
  }

  /** Loses a volume only if the quorum and every replicated partition can survive that. */
  private void loseVolume(Server server) {
    boolean copied =
        kafka.logs.stream()
            .filter(log -> log.all().size() > 1)
            .allMatch(log ->
                log.complete.stream().anyMatch(id -> id != server.id && log.replicas.contains(id)));
    if (copied
        && kafka.servers.stream().filter(one -> one.id != server.id && one.votes()).count()
            > kafka.voters.size() / 2) {
      empty(server);
    }
  }

  /** Deletes a volume as the runtime does for another storage class, if the topology agrees. */
  private void replaceVolume(Server server) {
    KafkaClusterSpec present = spec.orElseThrow();
    var nodes = new LiveNodes(List.of(), Map.of(), _ -> {});
    if (manager
        .replacementObstacle(present, kafka.observe(present), memory, server.name(), nodes)
        .isEmpty()) {
      empty(server);
      assertThat(kafka.hasQuorum()).as("a quorum without %s", server.name()).isTrue();
      assertThat(kafka.logs)
          .filteredOn(log -> log.all().contains(server.id))
          .noneMatch(log -> log.complete.isEmpty());
    }
  }

  private void empty(Server server) {
    server.runs = false;
    server.note = kafka.blank();
    kafka.logs.forEach(log -> log.complete.remove(server.id));
  }

  /** Restarts a server as the runtime does: only when the report says that it isn't needed. */
  private void restart(Server server) {
    KafkaClusterSpec present = spec.orElseThrow();
    boolean spared =
        manager.report(present, kafka.observe(present), memory).nodes().stream()
            .anyMatch(node ->
                node.name().equals(server.name())
                    && (omission == Omission.GUARD_RESTARTS
                        || "".equals(node.details().get(NodeReport.NEEDED))));
    if (spared && server.isReady() && kafka.voters.size() > 1 && kafka.hasQuorum()) {
      server.runs = false;
      assertThat(kafka.hasQuorum()).as("a quorum without %s", server.name()).isTrue();
      assertThat(kafka.logs)
          .filteredOn(log -> log.all().contains(server.id))
          .allMatch(log -> log.leader >= 0, "has a leader");
      assertThat(kafka.logs)
          .filteredOn(log -> log.leader >= 0 && log.inSync.contains(server.id))
          .allMatch(
              log -> log.inSync.size() > Math.min(kafka.minimum(log), log.all().size()),
              "takes writes without it");
    }
  }

  private Decision turn() {
    List<Endpoint> wanted =
        kafka.servers.stream()
            .limit(units)
            .map(one -> new Endpoint(one.name(), one.name(), 9092))
            .toList();
    SetView set =
        SetView.of("kf", KafkaEngine.COMBINED, wanted)
            .build()
            .withZones(wanted.stream().collect(Collectors.toMap(Endpoint::name, _ -> "")));
    spec = manager.specFor(set, omission == Omission.DRAIN ? Optional.empty() : spec, memory);
    KafkaClusterSpec present = spec.orElseThrow();
    for (Server server : kafka.servers) {
      boolean listed =
          present.endpoints().stream().anyMatch(one -> one.name().equals(server.name()));
      assertThat(listed || kafka.logs.stream().noneMatch(log -> log.all().contains(server.id)))
          .as("%s goes without partitions", server.name())
          .isTrue();
      server.pod = listed && !away.contains(server.id);
      server.runs &= server.pod;
    }
    kafka.tick(random);
    KafkaObservation look = kafka.observe(present);
    inspector.inspect(present, look, memory);
    report = manager.report(present, look, memory);
    Decision decision = manager.decide(present, look, memory);
    switch (decision) {
      case Decision.Remember remember -> memory = remember.memory();
      case Decision.Call call -> kafka.place(call);
      case Decision.Perform(Step step) -> perform(step);
      case Decision.WaitFor wait -> followAdvice(wait);
      default -> {}
    }
    return decision;
  }

  private void perform(Step step) {
    boolean restores = step.reason().contains("settings of reassigned topics");
    if (omission == Omission.LOWER_THE_MINIMUM && step.kind().equals(KafkaSteps.REASSIGN)) {
      kafka.settings.keySet().removeIf(key -> key.endsWith(BrokersState.MIN_ISR));
    }
    if (omission == Omission.RESTORE_SETTINGS && restores) {
      memory =
          memory.without(
              memory.facts().keySet().stream()
                  .filter(fact -> fact.startsWith("moving."))
                  .toArray(String[]::new));
    } else if (omission != Omission.REMOVE_EMPTIED_VOTERS || !step.reason().contains("has lost")) {
      kafka.perform(step);
    }
  }

  /** The user accepts what status proposes, and gives up the lost partitions that it names. */
  private void followAdvice(Decision.WaitFor wait) {
    Optional<ProposedRecovery> recovery = ProposedRecovery.of(wait);
    if (recovery.isEmpty()) {
      return;
    }
    spec = spec.map(recovery.get()::acceptIn);
    for (Log log : kafka.logs) {
      if (log.complete.isEmpty() && wait.unblock().contains(log.state().name())) {
        log.complete.addAll(log.all());
      }
      int last = log.inSync.stream().findFirst().orElse(log.replicas.getFirst());
      if (omission == Omission.WAIT_FOR_A_LEADER
          && log.leader < 0
          && kafka.servers.get(last).note.blank()) {
        kafka.place(
            new Decision.Call(
                "kf-" + last,
                "place",
                Map.of(
                    "cluster",
                    memory.fact("cluster").orElseThrow(),
                    "place",
                    NodePlacement.NONE.text()),
                "any",
                ""));
      }
    }
  }
}
