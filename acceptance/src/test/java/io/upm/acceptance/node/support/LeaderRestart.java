package io.upm.acceptance.node.support;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.UpmCli;
import java.io.IOException;
import java.net.Socket;
import java.util.Collections;
import java.util.Set;

/**
 * Restarts the leader of a ZooKeeper ensemble with {@code upm restart}. Odd rounds restart the
 * whole set, so that the leader hands over first. Even rounds restart only the leader's unit, which
 * has no handover.
 */
record LeaderRestart(FaultStage stage) {
  /** Returns when the unit votes again, because its return can interrupt writes too. */
  void run(int round) throws IOException {
    Cluster cluster = stage.cluster();
    String leader = stage.set().source();
    boolean rolling = round % 2 == 1;
    String target = rolling ? stage.set().name() : "unit/" + leader;
    Set<String> oldPods =
        rolling ? stage.set().podUids() : Set.of(stage.source().getMetadata().getUid());
    stage.remark("upm restart " + target);
    assertThat(statistics(leader)).as("srvr of " + leader).contains("Mode: leader");
    int exitCode =
        UpmCli.commandLine()
            .execute(
                "restart",
                target,
                "--wait=false",
                "--namespace",
                cluster.namespace,
                "--kubeconfig",
                System.getenv("UPM_KUBECONFIG"));
    assertThat(exitCode).as("exit code of upm restart").isZero();
    cluster.await(
        "the old Pods are gone", () -> Collections.disjoint(oldPods, stage.set().podUids()));
    cluster.await(leader + " votes again", () -> stage.isReady() && votes(leader));
    stage.awaitRows(20);
  }

  private boolean votes(String unit) {
    try {
      String statistics = statistics(unit);
      return statistics.contains("Mode: follower") || statistics.contains("Mode: leader");
    } catch (IOException e) {
      return false;
    }
  }

  private String statistics(String unit) throws IOException {
    try (var socket = new Socket(stage.cluster().podAddress(unit), stage.engine().port())) {
      socket.setSoTimeout(10_000);
      socket.getOutputStream().write("srvr".getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }
}
