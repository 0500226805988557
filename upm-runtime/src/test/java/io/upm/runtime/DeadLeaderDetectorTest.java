package io.upm.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;

class DeadLeaderDetectorTest {
  private static final ContainerState RUNS =
      new ContainerStateBuilder().withNewRunning().endRunning().build();

  @Test
  void aLeaseIsLeftOverWhenTheProcessThatRenewedItHasEnded() {
    assertThat(
            DeadLeaderDetector.isHeldByDeadProcess(
                lease("a", "10:00:05.9"), pod("a", ended("10:00:05"), RUNS)))
        .isTrue();
    assertThat(
            DeadLeaderDetector.isHeldByDeadProcess(
                lease("a", "10:00:03"), pod("a", RUNS, ended("10:00:05"))))
        .as("it was started again")
        .isTrue();
  }

  @Test
  void itIsNotWhenItsHolderRuns() {
    assertThat(DeadLeaderDetector.isHeldByDeadProcess(lease("a", "10:00:05"), pod("a", RUNS, RUNS)))
        .isFalse();
    assertThat(
            DeadLeaderDetector.isHeldByDeadProcess(
                lease("a", "10:00:09"), pod("a", RUNS, ended("10:00:05"))))
        .as("the next process of that Pod holds it")
        .isFalse();
    assertThat(
            DeadLeaderDetector.isHeldByDeadProcess(
                lease("b", "10:00:03"), pod("a", ended("10:00:05"), RUNS)))
        .as("another one does")
        .isFalse();
  }

  @Test
  void aContainerThatTheKubeletHasLostProvesNothingAndHidesNothing() {
    ContainerState lost =
        new ContainerStateBuilder()
            .withNewTerminated()
            .withReason("ContainerStatusUnknown")
            .endTerminated()
            .build();

    assertThat(DeadLeaderDetector.isHeldByDeadProcess(lease("a", "10:00:03"), pod("a", lost, RUNS)))
        .isFalse();
    assertThat(
            DeadLeaderDetector.isHeldByDeadProcess(
                lease("a", "10:00:03"), pod("a", ended("10:00:05"), lost)))
        .isTrue();
  }

  private static Lease lease(String holder, String renewed) {
    return new LeaseBuilder()
        .withNewSpec()
        .withHolderIdentity(holder)
        .withRenewTime(ZonedDateTime.parse("2026-01-01T" + renewed + "Z"))
        .endSpec()
        .build();
  }

  private static ContainerState ended(String at) {
    return new ContainerStateBuilder()
        .withNewTerminated()
        .withFinishedAt("2026-01-01T" + at + "Z")
        .endTerminated()
        .build();
  }

  private static Pod pod(String name, ContainerState now, ContainerState before) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .endMetadata()
        .withNewStatus()
        .addNewContainerStatus()
        .withName(DeadLeaderDetector.CONTAINER)
        .withState(now)
        .withLastState(before)
        .endContainerStatus()
        .endStatus()
        .build();
  }
}
