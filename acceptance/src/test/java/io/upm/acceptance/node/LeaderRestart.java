package io.upm.acceptance.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.cli.UpmCli;
import java.io.IOException;
import java.net.Socket;

/** Restarts the leader of a ZooKeeper ensemble with {@code upm restart}. */
record LeaderRestart(FaultStage stage) {
  /** Returns when the unit votes again, because its return can interrupt writes too. */
  void run() throws IOException {
    Cluster cluster = stage.cluster();
    String leader = stage.set().source();
    String uid = stage.source().getMetadata().getUid();
    assertThat(statistics(leader)).as("srvr of " + leader).contains("Mode: leader");
    int exitCode =
        UpmCli.commandLine()
            .execute(
                "restart",
                "unit/" + leader,
                "--wait=false",
                "--namespace",
                cluster.namespace,
                "--kubeconfig",
                System.getenv("UPM_KUBECONFIG"));
    assertThat(exitCode).as("exit code of upm restart").isZero();
    cluster.await(
        "a new Pod " + leader,
        () ->
            cluster.pod(leader).filter(pod -> !pod.getMetadata().getUid().equals(uid)).isPresent());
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
