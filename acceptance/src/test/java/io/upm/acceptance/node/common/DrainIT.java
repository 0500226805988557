package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Manifests;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.Programs;
import io.upm.acceptance.node.support.ReplicatedSet;
import io.upm.acceptance.node.support.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Drains the node that runs the source. */
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DrainIT {
  private static final String SET = "drained";
  private static final int UNITS = 3;

  private Cluster cluster;
  private ReplicatedSet set;
  private String node = "";

  @BeforeAll
  void createSet() {
    cluster = Cluster.inNamespace("acceptance-drain");
    cluster.awaitAllNodes();
    set = new ReplicatedSet(cluster, SET);
    cluster.apply(Manifests.secret(SET + "-secret"));
    set.apply(UNITS);
    cluster.awaitReady(SET, UNITS);
  }

  @AfterAll
  void takePodsAgain() {
    if (!node.isEmpty()) {
      kubectl("uncordon", node);
    }
    cluster.close();
  }

  @Test
  void anotherUnitTakesTheWritesByASwitchoverBeforeThePodIsEvicted() {
    String source = set.source();
    String uid = cluster.pod(source).orElseThrow().getMetadata().getUid();
    node = cluster.nodeOf(source);
    try (var writer = NumberedWriter.start(set.readwrite())) {
      cluster.await("rows", () -> writer.acknowledgedSoFar() > 50);

      // The selector spares the Pods of other tests and of the runtime.
      String told =
          kubectl(
              "drain",
              node,
              "--ignore-daemonsets",
              "--delete-emptydir-data",
              "--timeout=4m",
              "--pod-selector=unit-operator/unitset.name=" + SET);

      assertThat(told).contains(source + " is the primary");
      assertThat(set.source()).isNotEqualTo(source);
      int drained = writer.acknowledgedSoFar();
      cluster.await("rows after the drain", () -> writer.acknowledgedSoFar() > drained + 50);
      cluster.await(
          "another Pod of " + source,
          () -> !uid.equals(cluster.pod(source).orElseThrow().getMetadata().getUid()));
      cluster.awaitReady(SET, UNITS);
      Set<Long> acknowledged = writer.stop();
      set.awaitRowsOnAll(UNITS, acknowledged);
    }
    assertThat(cluster.nodeOf(source)).isNotEqualTo(node);
    assertThat(cluster.list("FailoverRecord"))
        .isNotEmpty()
        .allSatisfy(
            record -> assertThat(Cluster.at(record, "spec", "intent")).isEqualTo("switchover"));
  }

  private static String kubectl(String... arguments) {
    var command =
        new ArrayList<>(List.of(Tool.kubectl(), "--kubeconfig", System.getenv("UPM_KUBECONFIG")));
    command.addAll(List.of(arguments));
    return Programs.run(Path.of("."), Duration.ofMinutes(5), command).orFail(command).output();
  }
}
