package io.upm.acceptance.node.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.InstalledPlugin;
import io.upm.acceptance.node.support.Lengthy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades the ZooKeeper plugin while a client writes. */
@Tag("zookeeper")
@Lengthy
class ZookeeperSwapIT {
  private static final String ENGINE = "zookeeper";

  @Test
  void restartsNothingAndFailsNoWrite(@TempDir Path zips) throws IOException {
    try (Cluster cluster = ZookeeperEnsembleIT.create("acceptance-zookeeper-swap", 3);
        var writer = ZookeeperEnsembleIT.write(cluster)) {
      ZookeeperEnsembleIT.awaitWell(cluster, 3, writer);
      List<String> servers = servers(cluster);
      List<String> errors = writer.errors();
      new InstalledPlugin(cluster, ENGINE)
          .whileUpgraded(
              zips,
              () -> {
                ZookeeperEnsembleIT.awaitWell(cluster, 3, writer);
                assertThat(writer.errors()).isEqualTo(errors);
                assertThat(servers(cluster)).isEqualTo(servers);
              });
    }
  }

  /** Returns the process ids of the servers and the agents, which are both Java processes. */
  private static List<String> servers(Cluster cluster) {
    return Stream.of("locks-0", "locks-1", "locks-2")
        .map(pod -> cluster.pidOf(pod, ENGINE, "java"))
        .toList();
  }
}
