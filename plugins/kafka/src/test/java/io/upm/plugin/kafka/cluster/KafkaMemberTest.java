package io.upm.plugin.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Outside;
import io.upm.spi.topology.SetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KafkaMemberTest {
  @Test
  void aServiceThatLosesItsPlaintextPortChangesNoAddress() {
    Optional<KafkaClusterSpec> before =
        new KafkaCluster()
            .specFor(set(Map.of("outside", 31094, "outside-tls", 31095)), Optional.empty());

    assertThat(before).isPresent();
    assertThat(new KafkaCluster().specFor(set(Map.of("outside-tls", 31095)), before))
        .isEqualTo(before);
  }

  private static SetView set(Map<String, Integer> nodePorts) {
    return SetView.of("kf", KafkaEngine.COMBINED, List.of(new Endpoint("kf-0", "kf-0.kf", 9092)))
        .build()
        .withOutside(Map.of("kf-0", new Outside("192.0.2.1", nodePorts, Optional.empty())));
  }
}
