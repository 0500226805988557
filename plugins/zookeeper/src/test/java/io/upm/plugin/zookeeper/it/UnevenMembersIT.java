package io.upm.plugin.zookeeper.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.cluster.ZookeeperEnsemble;
import io.upm.spi.Password;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Step;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LiveNodes;
import io.upm.testkit.engine.LocalImages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests servers whose settings differ from those of their backup, or from each other's. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UnevenMembersIT {
  private static final String BUFFER = "jute_maxbuffer";
  private static final String JUST_ENOUGH = "1501000";

  private EnsembleFixture bench;

  @BeforeAll
  void startOne() {
    bench = new EnsembleFixture(new LocalImages("zookeeper").all().getFirst());
    bench.unit(0).parameters().put(BUFFER, "4000000");
    bench.scale(1);
  }

  @AfterAll
  void end() {
    if (bench != null) {
      bench.close();
    }
  }

  @Test
  @Order(1)
  void restoresOnlyALogThatTheServerCanRead() throws Exception {
    ZookeeperUnit unit = bench.unit(0);
    unit.context().withStore(new FolderStore(unit.box()));
    var holder = new ZnodeClient(unit);
    assertThat(holder.create("large", 3_000_000)).isTrue();
    assertThat(holder.lock("lock")).isTrue();
    String place =
        unit.run("backup", new BackupParameters("s3://backups/zk/", null, null, null, null))
            .values()
            .getOrDefault(BackupDescriptor.LOCATION, "");
    var restore = new RestoreParameters(place, null, null, "true");

    unit.parameters().remove(BUFFER);
    unit.configure();
    assertThatThrownBy(() -> unit.run("restore", restore))
        .hasMessageContainingAll("jute_maxbuffer is 1048575", "at least 3000");
    assertThat(unit.serving()).isPresent();

    unit.parameters().put(BUFFER, JUST_ENOUGH);
    unit.configure();
    unit.run("restore", restore);
    bench.settle();
    List<String> restored = ZnodeClient.names(unit);
    DataSafety.assertNoWriteLost("The restored member", List.of("large"), restored);
    assertThat(restored).doesNotContain("lock");
    await().atMost(Duration.ofSeconds(30)).until(() -> !holder.isAlive());
  }

  @Test
  @Order(2)
  void changesMembersThroughAFollowerWhenTheLeadersPasswordIsForgotten() {
    bench.unit(1).parameters().put(BUFFER, "4000000");
    bench.unit(1).passwords().put("admin", "changed");
    bench.scale(2);
    ServingMember before = bench.unit(0).serving().filter(ServingMember::isLeader).orElseThrow();
    long version = before.members().version();
    var step =
        new Step(
            "give-vote",
            "zk-0",
            Map.of(
                "server", "server.1=" + before.members().servers().get(1),
                "ensemble", before.ensemble(),
                "version", Long.toHexString(version)),
            "only the version changes");

    assertThatThrownBy(() -> new ZookeeperEnsemble().act(step, bench.spec(), knowing("neither")))
        .hasMessageContainingAll("zk-0 rejects the user or password", "delete its Pod");
    new ZookeeperEnsemble().act(step, bench.spec(), knowing("changed"));

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            bench.unit(0).serving().filter(now -> now.members().version() > version).isPresent());
  }

  private Nodes knowing(String password) {
    List<Node> nodes =
        Stream.of(bench.unit(0), bench.unit(1))
            .map(unit -> new Node(unit.endpoint(), true, Optional.of(unit.tend())))
            .toList();
    return new LiveNodes(
        nodes, Map.of("admin", new Credential("admin", Password.of(password))), _ -> {});
  }
}
