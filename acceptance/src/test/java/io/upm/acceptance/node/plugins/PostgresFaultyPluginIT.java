package io.upm.acceptance.node.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.InstalledPlugin;
import io.upm.acceptance.node.support.PluginZip;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.ReplicatedSet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Installs faulty versions over the bundled plugin of a replicated database. */
@Tag("postgresql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PostgresFaultyPluginIT {
  @TempDir private static Path folder;
  private Cluster cluster;
  private ReplicatedSet set;
  private InstalledPlugin plugin;
  private FaultyVersions versions;

  @BeforeAll
  void createSet() throws IOException {
    cluster = Cluster.inNamespace("acceptance-faulty-postgresql");
    plugin = new InstalledPlugin(cluster, "postgresql");
    versions = new FaultyVersions(plugin, PluginZip.built("postgresql"), folder);
    set = new ReplicatedSet(cluster, "shop", Replicated.POSTGRESQL);
    cluster.apply(set.engine().manifest(set.name(), 3));
    cluster.awaitReady(set.name(), 3);
    cluster.await(
        "the primary reports its role",
        () ->
            "primary"
                .equals(
                    Cluster.at(
                        cluster.find("Unit", set.source()).orElseThrow(), "status", "role")));
  }

  @AfterAll
  void removeSet() {
    plugin.remove();
    cluster.close();
  }

  @Order(1)
  @ParameterizedTest
  @CsvSource({
    "PostgresLifecycle, probe, throwing, RolledBack, probe failed",
    "PostgresLifecycle, probe, downLater, RolledBack, the previous version finds the engine ready",
    "PostgresLifecycle, metrics, throwing, RolledBack, metrics failed",
    "PostgresReplication, decide, throwing, RolledBack, failed in decide",
    "PostgresReplication, decide, forgettingThePrimary, RolledBack, works only with the previous version",
    "PostgresReplication, report, noRoutes, RolledBack, routes clients to no unit",
    "PostgresReplication, validate, problem, InvalidatesSets, acceptance-faulty-postgresql/shop",
    "PostgresReplication, specFor, empty, InvalidatesSets, no topology for the mode",
    "PostgresReplication, observe, hanging, RolledBack, observe"
  })
  void aFaultyVersionIsWithdrawn(
      String className, String method, String fault, String reason, String cause)
      throws IOException {
    String version = versions.offerFaulty(className, method, fault);

    versions.whileServing(
        set.ledger(),
        () ->
            assertThat(versions.awaitWithdrawal(() -> plugin.want(version)))
                .startsWith(reason)
                .contains(cause));
  }

  @Order(2)
  @Test
  void aSoundVersionReachesOneUnitAtATimeAndThePrimaryLast() throws IOException {
    String version = versions.offerSound();

    versions.whileServing(
        set.ledger(),
        () -> {
          plugin.want(version);
          plugin.awaitServing(version);
        });

    var changes = new TreeMap<Instant, String>();
    versions
        .agentVersions()
        .keySet()
        .forEach(unit -> changes.put(activationTime(unit, version), unit));
    assertThat(changes.lastEntry().getValue()).isEqualTo(set.source());
    assertThat(changes.headMap(changes.lastKey()).keySet())
        .hasSize(2)
        .allSatisfy(time -> assertThat(changes.higherKey(time)).isAfter(time.plusSeconds(2)));
  }

  @Order(3)
  @Test
  void aRealFailoverDuringTheProbationIsNotBlamedOnThePlugin() {
    String primary = set.source();
    cluster.signal("STOP", primary, "postgresql", "postgres");

    cluster.await("another primary", () -> !set.source().equals(primary));
    cluster.signal("CONT", primary, "postgresql", "postgres");
    cluster.awaitReady(set.name(), 3);

    assertThat(Cluster.at(plugin.find().orElseThrow(), "status", "rollout", "phase"))
        .isEqualTo("Promoted");
  }

  private Instant activationTime(String unit, String version) {
    return cluster
        .client
        .pods()
        .inNamespace(cluster.namespace)
        .withName(unit)
        .inContainer("postgresql")
        .usingTimestamps()
        .getLog()
        .lines()
        .filter(line -> line.contains("@" + version + "@") && line.contains("is in use"))
        .map(line -> Instant.parse(line.split(" ", 2)[0]))
        .findFirst()
        .orElseThrow();
  }
}
