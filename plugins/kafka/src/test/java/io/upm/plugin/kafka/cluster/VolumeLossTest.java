package io.upm.plugin.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.plugin.kafka.engine.MetadataLog;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.SetView;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests decisions for units with empty or foreign volumes. Units that a test omits don't answer.
 */
class VolumeLossTest {
  private final KafkaCluster manager = new KafkaCluster();
  private final Map<String, Health> agents = new HashMap<>();
  private KafkaClusterSpec spec = spec("combined", 3);
  private Memory memory = Memory.EMPTY.with("cluster", "ours").with("balanced", "0,1,2");
  private Optional<BrokersState> brokers = Optional.empty();

  @Test
  void anElectionWaitsForEveryReplicaAndThenForConsent() {
    spec = spec("broker", 3);
    emptied(0, "first");
    intact(1);
    lastInSyncIsZero(Set.of(1));
    assertThat(advice()).startsWith("start kf-2").doesNotContain("acceptDataLoss");

    intact(2);
    lastInSyncIsZero(Set.of(1, 2));
    assertThat(advice()).contains("kubectl patch kafkacluster kf -n shop --type merge");

    assertThat(((Decision.Perform) accept()).step())
        .matches(step -> step.kind().equals(KafkaSteps.ELECT))
        .matches(step -> step.arguments().equals(Map.of("orders 0", "kf-1,kf-2")));

    emptied(0, "second");
    assertThat(ProposedRecovery.of(decide())).as("consent doesn't cover a later loss").isPresent();
  }

  @Test
  void aLastReplicaOnAnIntactVolumeNeedsNoElection() {
    spec = spec("broker", 3);
    lostSecondDisk(0);
    add(0, KafkaVolumeState.INTACT_PARTITIONS, "orders-0");
    intact(1);
    intact(2);
    lastInSyncIsZero(Set.of(1, 2));

    assertThat(call(decide())).isEqualTo("place kf-0");
  }

  @Test
  void aPartitionWithoutAnyReplicaStartsEmptyAfterConsent() {
    spec = spec("broker", 4);
    IntStream.range(0, 3).forEach(id -> emptied(id, "token" + id));
    intact(3);
    lastInSyncIsZero(Set.of(3));
    assertThat(call(decide())).isEqualTo("place kf-1");

    brokers =
        serving(
            Set.of(3),
            new PartitionState("orders", 0, -1, List.of(0, 1, 2), List.of(), List.of(), List.of()));
    assertThat(advice()).contains("orders-0 has no running replica, and starts empty");
    assertThat(call(accept())).isEqualTo("place kf-0");
  }

  @Test
  void aQuorumIsRebuiltAfterConsentWithNoMoreEmptyVotersThanItLacks() {
    spec = spec("controller", 5);
    var voters = Map.of(9000, "d0", 9001, "d1", 9002, "d2", 9003, "d3", 9004, "d4");
    String log = new MetadataLog(4, 100, voters).text();
    intact(0);
    add(0, MetadataLog.FACT, log);
    IntStream.range(2, 5).forEach(id -> emptied(id, "token" + id));
    assertThat(advice()).startsWith("start kf-1").doesNotContain("acceptDataLoss");

    intact(1);
    add(1, MetadataLog.FACT, log);
    assertThat(advice()).contains("rebuilds the quorum from kf-0, kf-1");
    Decision restore = accept();
    assertThat(call(restore)).isEqualTo("restore-voter kf-2");
    assertThat(((Decision.Call) restore).parameters()).containsEntry("directory", "d2");

    intact(2);
    assertThat(decide()).isInstanceOf(Decision.WaitFor.class);
  }

  @Test
  void noLossIsOfferedWhileASilentVoterCouldCompleteTheMajority() {
    intact(0);
    add(0, MetadataLog.FACT, new MetadataLog(4, 100, Map.of(0, "d0", 1, "d1", 2, "d2")).text());
    emptied(2, "token");

    assertThat(advice()).contains("a majority of the controllers must run");
  }

  @Test
  void emptyBrokersStartAtOnceOnlyInAClusterThatNeverHadAny() {
    spec = spec("broker", 3);
    IntStream.range(0, 3).forEach(id -> emptied(id, "token" + id));
    assertThat(call(decide())).isEqualTo("place kf-0");

    add(1, KafkaVolumeState.HAD_BROKERS, "true");
    assertThat(advice()).startsWith("restore the volumes of kf-0, kf-1, kf-2");

    emptied(1, "token1");
    memory = memory.withSource("kf-0");
    assertThat(call(accept())).isEqualTo("place kf-0");
  }

  @Test
  void ifEveryUnitHasLostADiskTheOneWithMostPartitionsStartsAfterConsent() {
    IntStream.range(0, 3).forEach(this::lostSecondDisk);
    add(2, KafkaVolumeState.INTACT_PARTITIONS, "orders-0");

    assertThat(call(accept())).isEqualTo("place kf-2");
  }

  @Test
  void aSingleBrokerThatHasLostADiskWaitsForConsent() {
    spec = spec("combined", 1);
    lostSecondDisk(0);

    assertThat(advice()).startsWith("restore the volumes of kf-0");
    assertThat(call(accept())).isEqualTo("place kf-0");
  }

  @Test
  void neverAdvisesEmptyingTheOnlyCopies() {
    for (int id = 0; id < 3; id++) {
      note(id, new KafkaVolumeState("used", "theirs", "none", ",,0,0", "d" + id, false));
      add(id, KafkaVolumeState.OWNER, "ev-%s.ev-headless-svc.prod.svc".formatted(id));
    }
    assertThat(advice()).contains("UnitSet ev in namespace prod").doesNotContain("empty");

    IntStream.range(0, 3)
        .forEach(id ->
            note(id, new KafkaVolumeState("used", "theirs", "combined", ",,0,0", "d", false)));
    assertThat(advice()).contains("delete this KafkaCluster").doesNotContain("empty");

    intact(0);
    assertThat(advice()).contains("or empty ones");
  }

  private void intact(int id) {
    note(id, new KafkaVolumeState("used" + id, "ours", spec.roles(), ",,0,0", "d" + id, false));
  }

  private void lostSecondDisk(int id) {
    note(id, new KafkaVolumeState("used" + id, "ours", spec.roles(), ",,0,0", "d" + id, true));
  }

  private void emptied(int id, String token) {
    note(id, new KafkaVolumeState(token, "", spec.roles(), "", "", true));
  }

  private void note(int id, KafkaVolumeState note) {
    agents.put("kf-" + id, Health.down("").withFact(KafkaVolumeState.FACT, note.text()));
  }

  private void add(int id, String fact, String value) {
    agents.computeIfPresent("kf-" + id, (_, health) -> health.withFact(fact, value));
  }

  private void lastInSyncIsZero(Set<Integer> live) {
    brokers =
        serving(
            live,
            new PartitionState(
                "orders", 0, -1, List.of(0, 1, 2), List.of(0), List.of(), List.of()));
  }

  private static Optional<BrokersState> serving(Set<Integer> live, PartitionState partition) {
    return Optional.of(
        new BrokersState("kf-1", live, Set.of(), List.of(partition), Map.of(), Optional.empty()));
  }

  /** The decision after the user has run the command that status prints. */
  private Decision accept() {
    spec = ProposedRecovery.of(decide()).orElseThrow().acceptIn(spec);
    return decide();
  }

  private String advice() {
    return ((Decision.WaitFor) decide()).unblock();
  }

  private static String call(Decision decision) {
    return decision instanceof Decision.Call call
        ? call.action() + " " + call.node()
        : decision.toString();
  }

  private Decision decide() {
    Optional<QuorumState> quorum = brokers.map(_ -> new QuorumState(9000, 1, List.of()));
    Decision decision =
        manager.decide(
            spec, new KafkaObservation(agents, Map.of(), quorum, brokers, Instant.EPOCH), memory);
    if (decision instanceof Decision.Remember remember) {
      memory = remember.memory();
      return decide();
    }
    return decision;
  }

  private static KafkaClusterSpec spec(String mode, int count) {
    List<Endpoint> units =
        IntStream.range(0, count)
            .mapToObj(at ->
                new Endpoint("kf-" + at, "kf-%s.kf-headless-svc.shop.svc".formatted(at), 9092))
            .toList();
    SetView set =
        SetView.of("kf", mode, units)
            .build()
            .withZones(units.stream().collect(Collectors.toMap(Endpoint::name, _ -> "")));
    return new KafkaCluster().specFor(set, Optional.empty()).orElseThrow();
  }
}
