package io.upm.plugin.kafka.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.PartitionState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicDurabilityTest {
  @Test
  void warnsOfAMinimumOfOneFromThreeReplicasOn() {
    assertThat(warnings(3, List.of(), "min.insync.replicas", "1"))
        .singleElement()
        .asString()
        .contains("min.insync.replicas is 1 for topic orders");
    assertThat(warnings(3, List.of(), "min.insync.replicas", "2")).isEmpty();
    assertThat(warnings(2, List.of(), "min.insync.replicas", "1")).isEmpty();
  }

  @Test
  void warnsOfUncleanElectionsInAReplicatedTopic() {
    assertThat(warnings(2, List.of(), "unclean.leader.election.enable", "TRUE")).hasSize(1);
    assertThat(warnings(1, List.of(), "unclean.leader.election.enable", "true")).isEmpty();
  }

  @Test
  void ignoresATopicThatIsBeingReassigned() {
    assertThat(warnings(3, List.of(1, 2), "min.insync.replicas", "1")).isEmpty();
  }

  private static Collection<String> warnings(
      int replicas, List<Integer> adding, String setting, String value) {
    List<Integer> brokers = IntStream.range(0, replicas).boxed().toList();
    var partition = new PartitionState("orders", 0, 0, brokers, brokers, adding, List.of());
    return TopicDurability.warnings(
            List.of(partition),
            Map.of("orders", Map.of(setting, new DynamicConfigs.Value(value, false))))
        .values();
  }
}
