package io.upm.acceptance.node.support;

import static io.upm.acceptance.node.support.UpgradedSet.COPY;
import static io.upm.acceptance.node.support.UpgradedSet.NAME;
import static io.upm.acceptance.node.support.UpgradedSet.VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Upgrade;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the runtime or a primary as an online upgrade enters a phase. The Upgrade is applied as
 * with GitOps, so the runtime alone has to reach each stage.
 */
public abstract class OnlineUpgradeKillScenario {
  private static final String RUNTIME = "the runtime";

  @Test
  void noKillGivesTwoWritersOrLosesAWrite(@TempDir Path directory) throws Exception {
    try (var orders =
        new UpgradedSet("acceptance-upgrade-kills", directory, "wal_level: logical")) {
      killIn(orders, "Publishing", RUNTIME, "Prepare");
      killIn(orders, "Converting", RUNTIME, "Prepare");
      orders.upgrade("--to", VERSION, "--timeout", "15m").expect(0);
      orders.startClients();

      boolean toCopy = true;
      for (String victim : List.of("the writer", "the fenced set", RUNTIME)) {
        for (String phase : List.of("PreparingMove", "Fencing", "Opening")) {
          String writer = toCopy ? NAME : COPY;
          String other = toCopy ? COPY : NAME;
          killIn(
              orders,
              phase,
              victim.equals(RUNTIME) ? RUNTIME : victim.equals("the writer") ? writer : other,
              toCopy ? "Cutover" : "Prepare");
          repeatUntilMoved(orders, other);
          orders.awaitFollowing();
          orders.awaitWrites();
          toCopy = !toCopy;
        }
      }

      killIn(orders, "Detaching", RUNTIME, "Finish");
      orders.upgrade("--finish", "--timeout", "15m").expect(0);
      orders.awaitWrites();
      orders.stopClientsAndVerify();
      assertThat(orders.sql("shop", "SHOW server_version").getFirst()).startsWith("17");
      orders.assertNothingIsLeft();
    }
  }

  /** A kill may end the move, which the runtime then doesn't repeat by itself. */
  private static void repeatUntilMoved(UpgradedSet orders, String writer) {
    orders.cluster.await(
        "the writes move to " + writer,
        () -> {
          Upgrade upgrade = orders.resource().require();
          if (upgrade.hasFailedAttempt()) {
            System.out.println("The move has failed: " + upgrade.getStatus().refusal().message());
            orders
                .resource()
                .patch(
                    PatchContext.of(PatchType.JSON_MERGE),
                    "{\"spec\": {\"attempt\": %d}}"
                        .formatted(upgrade.getMetadata().getGeneration()));
          }
          return upgrade.getStatus().writer().equals(writer);
        });
  }

  /** Applies a stage, and returns once the victim has been killed in that phase. */
  private static void killIn(UpgradedSet orders, String phase, String victim, String stage) {
    Cluster cluster = orders.cluster;
    cluster.await(
        "a runtime leads",
        () ->
            cluster
                .leader()
                .flatMap(pod -> PodProcesses.find(pod, "java").stream().boxed().findFirst())
                .isPresent());
    if (!victim.equals(RUNTIME)) {
      cluster.awaitReady(victim, 2);
    }
    Pod pod =
        victim.equals(RUNTIME)
            ? cluster.leader().orElseThrow()
            : cluster
                .pod(
                    String.valueOf(
                        Cluster.at(
                            cluster.find("UnitSet", victim).orElseThrow(), "status", "primary")))
                .orElseThrow();
    long process = PodProcesses.get(pod, victim.equals(RUNTIME) ? "java" : "postgres");
    var isKilled = new AtomicBoolean();
    try (Watch _ =
        cluster.watch(
            "Upgrade",
            upgrade -> {
              if (phase.equals(Cluster.at(upgrade, "status", "phase"))
                  && !isKilled.getAndSet(true)) {
                ProcessHandle.of(process).ifPresent(ProcessHandle::destroyForcibly);
              }
            })) {
      cluster.apply(
          """
          apiVersion: platform.upm.syntropycloud.io/v1alpha1
          kind: Upgrade
          metadata: {name: orders}
          spec: {unitSet: orders, version: "%s", stage: %s}
          """
              .formatted(VERSION, stage));
      cluster.await("the phase " + phase, isKilled::get);
    }
    System.out.printf(
        "%s: %s was killed in the phase %s.%n", Instant.now(), pod.getMetadata().getName(), phase);
    if (victim.equals(RUNTIME)) {
      // The same Pod would be in CrashLoopBackOff after a few kills.
      cluster.client.resource(pod).withGracePeriod(0).delete();
    }
  }
}
