package io.upm.acceptance.node.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.InstalledPlugin;
import io.upm.acceptance.node.support.Lengthy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades the Kafka plugin while a client writes. */
@Tag("kafka")
@Lengthy
class KafkaSwapIT {
  private static final String ENGINE = "kafka";

  @Test
  void restartsNothingAndFailsNoWrite(@TempDir Path zips) throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-kafka-swap");
        var set = new KafkaSet(cluster, KafkaSet.example(KafkaSet.PATIENT))) {

      List<String> processes = processes(cluster, set);
      new InstalledPlugin(cluster, ENGINE)
          .whileUpgraded(
              zips,
              () -> {
                set.awaitWell(3);
                set.assertNothingLost();
                assertThat(processes(cluster, set)).isEqualTo(processes);
              });
    }
  }

  /** Returns the process ids of the servers and the agents, which are both Java processes. */
  private static List<String> processes(Cluster cluster, KafkaSet set) {
    return set.nodes().keySet().stream()
        .sorted()
        .map(pod -> cluster.pidOf(pod, ENGINE, "java"))
        .toList();
  }
}
