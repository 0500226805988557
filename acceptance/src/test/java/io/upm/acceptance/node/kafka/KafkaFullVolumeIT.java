package io.upm.acceptance.node.kafka;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.acceptance.node.support.NodeFaults;
import io.upm.acceptance.node.support.SmallVolumes;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka exits when its volume is full, and must restart by itself once there is free space. */
@Tag("kafka")
@Lengthy
class KafkaFullVolumeIT {
  @Test
  void brokersThatAreAllDownStartAgainWithEverything() throws IOException {

    String manifest =
        KafkaSet.example(KafkaSet.PATIENT)
            .replace(
                "size: 10Gi}", "size: 2Gi, storageClassName: " + SmallVolumes.STORAGE_CLASS + "}");
    try (Cluster cluster = Cluster.inNamespace("acceptance-kafka-full");
        var volumes = new SmallVolumes(cluster, NodeFaults.ofClusterUnderTest(), 3);
        var set = new KafkaSet(cluster, manifest)) {
      Set<String> units = set.nodes().keySet();
      units.forEach(volumes::fill);
      cluster.await(
          "most brokers down",
          () -> units.stream().filter(unit -> !cluster.is("Unit", unit, "Ready")).count() > 1);

      volumes.free();

      set.awaitWell(3);
      set.assertNothingLost();
    }
  }
}
