package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills the runtime or the agents at each persisted step of a switchover between two sets. */
public abstract class StandbyKillScenario extends StandbyFixture {
  /** A step, by what a topology's status has once it is taken. */
  public enum Moment {
    DEMOTION("standby.role=demoting"),
    HANDOVER("standby.finalPosition="),
    CLAIM_SEEN("reason=Promoting"),
    PROMOTION("standby.promotion=");

    final String status;

    Moment(String status) {
      this.status = status;
    }
  }

  protected StandbyKillScenario(String engine) {
    super(engine);
  }

  @ParameterizedTest
  @EnumSource
  public void theSwitchoverSurvivesTheRuntime(Moment moment) {
    Pod leader = source.cluster.leader().orElseThrow();
    switchOverAndKill(moment, List.of(PodProcesses.get(leader, "java")));
    // The kubelet would delay each further restart of this container for longer.
    source.cluster.client.resource(leader).delete();
    source.cluster.await(
        "another leader",
        () ->
            source
                .cluster
                .leader()
                .filter(pod -> !pod.getMetadata().getName().equals(leader.getMetadata().getName()))
                .isPresent());
  }

  @ParameterizedTest
  @EnumSource
  public void theSwitchoverSurvivesTheAgents(Moment moment) {
    StandbySite site = siteOf(moment);
    switchOverAndKill(
        moment,
        site.unitNames().stream()
            .map(unit -> PodProcesses.get(site.cluster.pod(unit).orElseThrow(), "java"))
            .toList());
  }

  private StandbySite siteOf(Moment moment) {
    return moment.compareTo(Moment.HANDOVER) <= 0 ? source : standby;
  }

  private void switchOverAndKill(Moment moment, List<Long> processes) {
    var killed = new CompletableFuture<Boolean>();
    try (var _ =
        siteOf(moment)
            .cluster
            .watch(
                source.topologyKind(),
                topology -> {
                  if (!killed.isDone()
                      && String.valueOf(Cluster.at(topology, "status")).contains(moment.status)) {
                    killed.complete(
                        processes.stream()
                            .allMatch(
                                pid -> ProcessHandle.of(pid).orElseThrow().destroyForcibly()));
                  }
                })) {
      switchOverUnderWrites(() -> source.switchTo(standby).expect(0));
    }
    assertThat(killed).isCompletedWithValue(true);
    standby.awaitReady();
  }
}
