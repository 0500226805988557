package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.author.LocalRepository;
import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FollowsHints;
import io.upm.acceptance.node.support.PluginExchange;
import io.upm.acceptance.node.support.PluginZip;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.ReplicatedSet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades and rolls back the Redis plugin while its databases serve clients. */
@Tag("redis")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RedisPluginUpgradeIT {
  private static final String SET = "cache";
  private static final String OLD = LocalRepository.upmVersion();
  private static final String NEW = PluginZip.NEWER;
  private static final String FAULTY = PluginZip.NEWEST;

  @TempDir private static Path zips;

  private Cluster cluster;
  private PluginExchange exchange;

  @BeforeAll
  void createSet() throws IOException {
    cluster = Cluster.inNamespace("acceptance-redis-swap");
    exchange = new PluginExchange(new ReplicatedSet(cluster, SET, Replicated.REDIS));
    cluster.apply(Replicated.REDIS.manifest(SET, 3));
    PluginZip.built("redis")
        .version(FAULTY)
        .without("classes/io/upm/plugin/redis/replication/RedisDecide.class")
        .write(zips.resolve("redis-%s.zip".formatted(FAULTY)));
    exchange.plugin().offer(zips, OLD, NEW);
  }

  @BeforeEach
  void installOldVersion() {
    cluster.awaitReady(SET, 3);
    exchange.plugin().want(OLD);
    exchange.awaitEverywhere(OLD);
  }

  @AfterAll
  void remove() {
    if (exchange != null) {
      exchange.plugin().remove();
      cluster.delete("UnitSet", SET);
      cluster.await("no unit is left", () -> cluster.list("Unit").isEmpty());
    }
    cluster.close();
  }

  @Test
  @Order(1)
  void upgradeAndDowngradeRestartNoPodAndFailNoWrite() {
    exchange.underWrites(OLD, NEW);
    exchange.underWrites(NEW, OLD);
  }

  @Test
  @Order(2)
  @FollowsHints("ROLLBACK")
  void oneThatFailsIsRolledBackAsAdvised() {
    var upm = new Advised(cluster);
    exchange.plugin().wantForGood(FAULTY);

    Advised.Line advice = upm.await(SET, Advised.remedy("ROLLBACK", "redis@" + FAULTY));
    assertThat(advice.type()).contains("rolling redis back to version " + OLD);

    exchange.awaitEverywhere(OLD);
    upm.awaitWell(SET);
  }
}
