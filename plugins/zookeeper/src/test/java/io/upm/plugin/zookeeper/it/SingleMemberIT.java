package io.upm.plugin.zookeeper.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.zookeeper.action.JoinEnsemble;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.plugin.zookeeper.engine.MemberDirectory;
import io.upm.spi.instance.Health;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** One server on a small volume: what restarts, a full volume and large writes do to it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SingleMemberIT {
  private static final String HEAP_ADVICE = Health.ADVICE + "heap";
  private static final int LAST = Order.DEFAULT + 1;

  private String image;
  private EnsembleFixture bench;
  private ZookeeperUnit unit;

  @BeforeAll
  void start() {
    image = new LocalImages("zookeeper").all().getLast();
    bench = new EnsembleFixture(image, 512, 16);
    unit = bench.unit(0);
    unit.parameters().put("extended_types_enabled", "true");
    bench.scale(1);
  }

  @AfterAll
  void end() {
    if (bench != null) {
      bench.close();
    }
  }

  @Test
  void reportsTheVersionOfItsImage() {
    assertThat(image).endsWith(":" + unit.tend().facts().get(Health.RUNNING_VERSION));
  }

  @Test
  void theImagesServerJudgesTheSettingsOfAnUpgrade() throws Exception {
    for (String target : new LocalImages("zookeeper").all()) {
      try (var check = new ZookeeperUnit(target, 0, 512, 0)) {
        Runnable run =
            () -> check.lifecycle().checkUpgrade(check.instance(), LocalImages.version(image));
        check.configure();
        run.run();

        Path config = check.instance().layout().config();
        Files.writeString(config.resolve("zoo.cfg"), "tickTime=soon\n", StandardOpenOption.APPEND);
        assertThatThrownBy(run::run).hasMessageContainingAll("doesn't start", "soon");
        Files.writeString(config.resolve("jvm.args"), "-XX:+Removed\n", StandardOpenOption.APPEND);
        assertThatThrownBy(run::run).hasMessageContainingAll("server doesn't run", "Removed");
      }
    }
  }

  @Test
  void aClientCannotTakeOverTheMembership() throws Exception {
    String config = ZooDefs.CONFIG_NODE;
    try (var client = new ZnodeClient(unit)) {
      var session = client.session();
      assertThatThrownBy(() -> session.setData(config, new byte[0], -1))
          .isInstanceOf(KeeperException.NoAuthException.class);
      assertThatThrownBy(() -> session.setACL(config, ZooDefs.Ids.OPEN_ACL_UNSAFE, -1))
          .isInstanceOf(KeeperException.NoAuthException.class);
      assertThatThrownBy(() -> session.delete(config, -1))
          .isInstanceOf(KeeperException.BadArgumentsException.class);
    }
  }

  @Test
  void keepsZnodesWithATtlWhenTheParameterIsTurnedOff() throws Exception {
    try (var client = new ZnodeClient(unit)) {
      client
          .session()
          .create(
              "/ttl",
              new byte[0],
              ZooDefs.Ids.OPEN_ACL_UNSAFE,
              CreateMode.PERSISTENT_WITH_TTL,
              null,
              Duration.ofDays(10).toMillis());
      // These writes trigger a snapshot.
      overwrite(client, "/ttl", 10, 250);
    }
    unit.parameters().put("extended_types_enabled", "false");
    unit.kill();
    bench.settle();

    DataSafety.assertNoWriteLost("The restarted member", List.of("ttl"), ZnodeClient.names(unit));
  }

  @Test
  void purgesAFullVolumeAndStarts() throws Exception {
    var names = new ArrayList<String>();
    try (var client = new ZnodeClient(unit)) {
      for (int at = 0; at < 8; at++) {
        names.add("full-" + at);
        assertThat(client.create(names.getLast())).isTrue();
        overwrite(client, "/" + names.getLast(), 1000, 200);
      }
    }
    unit.kill();
    Path filler = unit.instance().layout().data().resolve("filler");
    try (OutputStream out = Files.newOutputStream(filler)) {
      assertThatThrownBy(() -> out.write(new byte[16 << 20])).isInstanceOf(IOException.class);
    }
    bench.settle();

    DataSafety.assertNoWriteLost("The restarted member", names, ZnodeClient.names(unit));
    Files.delete(filler);
  }

  @Test
  void warnsOfAWriteThatIsLargeForItsHeap() throws Exception {
    assertThat(unit.tend().facts()).doesNotContainKey(HEAP_ADVICE);
    try (var client = new ZnodeClient(unit)) {
      assertThat(client.create("large", 200_000)).isTrue();
    }

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(unit.tend().facts().get(HEAP_ADVICE)).endsWith(" 1Gi"));
    try (var client = new ZnodeClient(unit)) {
      client.session().delete("/large", -1);
    }
  }

  @Test
  void outlivesRepeatedLargeWritesWithTheMemoryOfTheExample() throws Exception {
    try (var large = new EnsembleFixture(image, 3072, 0)) {
      large.scale(1);
      try (var client = new ZnodeClient(large.unit(0))) {
        assertThat(client.create("one")).isTrue();
        overwrite(client, "/one", 1_000_000, 600);
      }
      large.unit(0).kill();
      large.settle();

      assertThat(large.unit(0).box().log()).doesNotContain("OutOfMemoryError");
    }
  }

  @Test
  @Order(LAST)
  void notifiesAClientOfADeletedSetThatItsSessionHasExpired() throws Exception {
    var client = new ZnodeClient(unit);
    assertThat(client.create("before")).isTrue();
    unit.loseVolume();
    bench.settleWaiting("a leader");
    // Bootstrap the member as the topology does for a new set, of which it has no record.
    String token = MemberDirectory.of(unit.instance()).state().orElseThrow().token();
    String alone = Membership.of(1, unit.endpoint().host(), unit.endpoint().port()).text(",");
    unit.run("join", new JoinEnsemble.Parameters(token, token, alone, "0"));
    await().atMost(Duration.ofMinutes(2)).pollInSameThread().until(() -> unit.tend().ready());

    // The client also gives a session up by itself, but only after more than its timeout.
    await().atMost(Duration.ofSeconds(30)).until(() -> !client.isAlive());
    assertThat(unit.box().log()).doesNotContain("Refusing session");
  }

  /** Runs the command from the manual. */
  @Test
  @Order(LAST + 1)
  void letsNobodyDeleteWithoutALoginOnceTheRootIsClosed() throws Exception {
    try (var client = new ZnodeClient(unit)) {
      assertThat(client.create("app")).isTrue();
      String server = unit.endpoint().host() + ":" + unit.endpoint().port();
      var command =
          ZookeeperConfig.java(
              unit.instance(),
              "org.apache.zookeeper.ZooKeeperMain",
              "-server",
              server,
              "setAcl",
              "/",
              "world:anyone:r,sasl:client:cdrwa");
      var result = unit.box().run(command, new byte[0], Duration.ofMinutes(1));
      assertThat(result.succeeded()).as(result.output()).isTrue();

      assertThatThrownBy(() -> client.session().delete("/app", -1))
          .isInstanceOf(KeeperException.NoAuthException.class);
    }
  }

  private static void overwrite(ZnodeClient client, String path, int bytes, int times)
      throws Exception {
    var data = new byte[bytes];
    for (int at = 0; at < times; at++) {
      client.session().setData(path, data, -1);
    }
  }
}
