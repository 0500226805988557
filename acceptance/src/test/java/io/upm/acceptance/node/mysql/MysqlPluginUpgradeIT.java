package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.acceptance.author.LocalRepository;
import io.upm.acceptance.node.support.Calls;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Manifests;
import io.upm.acceptance.node.support.PluginExchange;
import io.upm.acceptance.node.support.PluginZip;
import io.upm.acceptance.node.support.ReplicatedSet;
import io.upm.acceptance.node.support.RuntimePods;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades and downgrades the MySQL plugin while its databases serve clients. */
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MysqlPluginUpgradeIT {
  private static final String SET = "swap";
  private static final String ENGINE = "mysql";
  private static final String OLD = LocalRepository.upmVersion();
  private static final String NEW = PluginZip.NEWER;
  private static final String SHOWN = "Servers that replicate from the source.";

  @TempDir private static Path zips;

  private Cluster cluster;
  private ReplicatedSet set;
  private RuntimePods runtime;
  private PluginExchange exchange;

  @BeforeAll
  void createSet() throws IOException {
    cluster = Cluster.inNamespace("acceptance-swap");
    runtime = RuntimePods.ofClusterUnderTest(cluster);
    set = new ReplicatedSet(cluster, SET);
    exchange = new PluginExchange(set);
    cluster.apply(Manifests.secret(SET + "-secret"));
    set.apply(3);
    PluginZip.built(ENGINE).write(zips.resolve("mysql-" + OLD + ".zip"));
    PluginZip.built(ENGINE)
        .version(NEW)
        .replace("crds/", SHOWN, SHOWN + " As of " + NEW + ".")
        .write(zips.resolve("mysql-" + NEW + ".zip"));
    runtime.put(zips);
    cluster.awaitReady(SET, 3);
    exchange.plugin().want(OLD);
    exchange.awaitEverywhere(OLD);
  }

  @AfterAll
  void remove() {
    if (runtime != null) {
      runtime.start(zips);
      exchange.plugin().remove();
      cluster.delete("UnitSet", SET);
      cluster.await("no unit is left", () -> cluster.list("Unit").isEmpty());
    }
    cluster.close();
  }

  @Test
  @Order(1)
  void underWritesNoPodRestartsNoClientFailsAndWhatRunsEndsAsItBegan() throws Exception {
    String unit = set.unitName(2);
    var calls = new Calls(cluster, ENGINE);
    String host = URI.create(cluster.client.getConfiguration().getMasterUrl()).getHost();
    try (var store = HostStore.start(host, zips.resolve("store"))) {
      cluster.apply(store.secret("store", ""));
      String at = "endpoint: \"%s\"".formatted(store.endpoint());
      store.freeze();
      calls.begin(
          "running",
          unit,
          "logical-backup",
          "store",
          at + ", destination: \"s3://%s/\"".formatted(HostStore.BUCKET));

      exchange.underWrites(OLD, NEW);

      assertThat(description()).contains("As of " + NEW);
      // A backup outlasts the ten seconds after which an agent's round gives up on the bucket.
      Instant start =
          Instant.parse(String.valueOf(Cluster.at(calls.find("running"), "status", "startTime")));
      cluster.await("a long outage", () -> Instant.now().isAfter(start.plusSeconds(15)));
      GenericKubernetesResource waiting = calls.find("running");
      assertThat(Cluster.at(waiting, "status", "phase"))
          .as("%s", Cluster.at(waiting, "status", "message"))
          .isEqualTo("Running");
      store.thaw();
      GenericKubernetesResource running = calls.awaitEnd("running");
      assertThat(Cluster.at(running, "status", "phase"))
          .as("%s", Cluster.at(running, "status", "message"))
          .isEqualTo("Succeeded");
      assertThat(Cluster.at(running, "status", "plugin")).isEqualTo(OLD);
      GenericKubernetesResource next =
          calls.run(
              "next",
              unit,
              "verify",
              "store",
              at + ", source: \"%s\"".formatted(Cluster.at(running, "status", "values", "backup")));
      assertThat(Cluster.at(next, "status", "phase"))
          .as("%s", Cluster.at(next, "status", "message"))
          .isEqualTo("Succeeded");
      assertThat(Cluster.at(next, "status", "plugin")).isEqualTo(NEW);
    }
  }

  @Test
  @Order(2)
  void aPodThatRestartsWithoutTheRuntimeStartsWithTheVersionThatItHad() {
    String unit = set.unitName(2);
    String server = cluster.pidOf(unit, ENGINE, "mysqld");
    runtime.stop();

    cluster.exec(unit, ENGINE, "/bin/sh", "-c", "kill -TERM 1");

    cluster.await("a restart of " + unit, () -> cluster.restarts(unit) == 1);
    cluster.await(
        "the server is back",
        () -> DatabaseClient.ofUnit(cluster, unit).tryRead("SELECT 1").equals(List.of("1")));
    assertThat(server).isNotEmpty();
    assertThat(cluster.exec(unit, ENGINE, "/bin/sh", "-c", "cat /DATA_MOUNT/.upm/active.key"))
        .startsWith("mysql " + NEW + " ");
    assertThat(cluster.exec(unit, ENGINE, "/bin/sh", "-c", "ls /DATA_MOUNT/.upm/plugins"))
        .as("the zips are on the data volume, by digest")
        .contains(".zip");

    runtime.start(zips);
    exchange.awaitEverywhere(NEW);
    cluster.awaitReady(SET, 3);
    assertThat(cluster.restarts(unit)).as("the runtime's return restarts nothing").isEqualTo(1);
  }

  @Test
  @Order(3)
  void aRollbackKeepsThePodsAndTheirClients() throws Exception {
    exchange.underWrites(NEW, OLD);
    assertThat(description()).doesNotContain("As of " + NEW);
  }

  private String description() {
    return cluster
        .client
        .apiextensions()
        .v1()
        .customResourceDefinitions()
        .withName("mysqlreplications.upm.syntropycloud.io")
        .require()
        .toString();
  }
}
