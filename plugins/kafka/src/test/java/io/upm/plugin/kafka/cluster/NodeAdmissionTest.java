package io.upm.plugin.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.engine.KafkaVolumeState;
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
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeAdmissionTest {
  private static final KafkaVolumeState EMPTY =
      new KafkaVolumeState("fresh", "", "combined", "", "", true);
  private static final Memory KNOWN = Memory.EMPTY.with("cluster", "ours");

  @Test
  void nothingIsFoundedWhileAUnitIsSilent() {
    assertThat(awaited(Memory.EMPTY, EMPTY, EMPTY)).contains("an answer from kf-2");
  }

  @Test
  void aClusterThatIsThereIsTakenOverThoughTheFirstVolumeIsEmpty() {
    Memory next =
        ((Decision.Remember) decide(Memory.EMPTY, EMPTY, of("ours", "combined"))).memory();

    assertThat(next.facts()).containsEntry("cluster", "ours").containsEntry("balanced", "1,2");
    assertThat(decide(next, EMPTY, of("ours", "combined"))).isInstanceOf(Decision.WaitFor.class);
  }

  @Test
  void noSecondClusterIsFoundedOnEmptiedVolumes() {
    assertThat(awaited(KNOWN, EMPTY, EMPTY, EMPTY)).contains("all volumes are empty");
  }

  @Test
  void nothingIsDoneWithAnotherClustersDataOrAnotherUnitsVolume() {
    assertThat(awaited(Memory.EMPTY, of("ours", "combined"), of("theirs", "combined")))
        .contains("the same cluster");
    assertThat(awaited(KNOWN, of("ours", "combined"), of("theirs", "combined")))
        .startsWith("kf-1 has data of this");
    assertThat(awaited(KNOWN, of("ours", "none"))).startsWith("kf-0 has data of this");
  }

  private static KafkaVolumeState of(String cluster, String roles) {
    return new KafkaVolumeState("used", cluster, roles, ",,0,0", "directory", false);
  }

  private static String awaited(Memory memory, KafkaVolumeState... notes) {
    return ((Decision.WaitFor) decide(memory, notes)).predicate();
  }

  /** Decides for three units. The agents of those without a volume state don't answer. */
  private static Decision decide(Memory memory, KafkaVolumeState... notes) {
    List<Endpoint> units =
        IntStream.range(0, 3).mapToObj(at -> new Endpoint("kf-" + at, "host" + at, 9092)).toList();
    SetView set =
        SetView.of("kf", "combined", units)
            .build()
            .withZones(Map.of("kf-0", "", "kf-1", "", "kf-2", ""));
    var agents = new HashMap<String, Health>();
    IntStream.range(0, notes.length)
        .forEach(at ->
            agents.put(
                "kf-" + at, Health.down("").withFact(KafkaVolumeState.FACT, notes[at].text())));
    var manager = new KafkaCluster();
    KafkaClusterSpec spec = manager.specFor(set, Optional.empty()).orElseThrow();
    var observation =
        new KafkaObservation(agents, Map.of(), Optional.empty(), Optional.empty(), Instant.EPOCH);
    return memory.facts().isEmpty()
        ? manager.decide(spec, observation, memory)
        : ObservedCluster.decideAfterRemembering(spec, observation, memory);
  }
}
