package io.upm.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.operations.RelatedObjects;
import io.upm.operations.Snapshot;
import io.upm.operations.Snapshots;
import io.upm.operations.operation.Poller;
import io.upm.operations.status.StatusAssembly;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReadyWaitTest {
  private final StringWriter progress = new StringWriter();
  private final Poller patience = new Poller(() -> {}, new PrintWriter(progress, true));

  @Test
  void returnsTheSnapshotThatWasHealthy() throws InterruptedException {
    Snapshot well = Snapshots.healthy();
    var looks = snapshots(Snapshots.crashed(), well, Snapshots.crashed());

    Snapshot last = ReadyWait.await(patience, Duration.ofMinutes(1), "orders", looks::removeFirst);

    assertThat(last).isSameAs(well);
    assertThat(looks).as("nothing is looked at afterwards").hasSize(1);
  }

  @Test
  void waitsOnWhileTheSetIsReadyAndItsTopologyIsNot() throws InterruptedException {
    Snapshot stirred =
        new Snapshot(
            Snapshots.healthy().set(),
            Snapshots.healthy().units(),
            Snapshots.healthy().pods(),
            Snapshots.crashed().topologies(),
            List.of(),
            List.of(),
            Map.of(),
            RelatedObjects.NONE);
    Snapshot well = Snapshots.healthy();
    var looks = snapshots(stirred, stirred, well);

    Snapshot last = ReadyWait.await(patience, Duration.ofMinutes(1), "orders", looks::removeFirst);

    assertThat(last).isSameAs(well);
    assertThat(progress.toString()).contains("2 of 2 ready").doesNotContain("orders-1");
    assertThat(progress.toString().lines()).as("each state is told once").hasSize(1);
  }

  @Test
  void doesNotWaitForAWarningOfTheEngineToEnd() throws InterruptedException {
    Snapshot warned = Snapshots.withEngineWarning();
    var looks = snapshots(warned, Snapshots.healthy());

    Snapshot last = ReadyWait.await(patience, Duration.ofMinutes(1), "orders", looks::removeFirst);

    assertThat(last).isSameAs(warned);
    assertThat(StatusAssembly.assemble(last).healthy()).as("status still shows it").isFalse();
  }

  @Test
  void givesWhatItSawLastWhenTheTimeIsOver() throws InterruptedException {
    Snapshot crashed = Snapshots.crashed();
    var looks = snapshots(crashed);

    Snapshot last = ReadyWait.await(patience, Duration.ZERO, "orders", looks::removeFirst);

    assertThat(last).isSameAs(crashed);
  }

  private static Deque<Snapshot> snapshots(Snapshot... snapshots) {
    return new ArrayDeque<>(List.of(snapshots));
  }
}
