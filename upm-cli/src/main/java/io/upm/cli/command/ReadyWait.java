package io.upm.cli.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.ChangeSignal;
import io.upm.view.Snapshot;
import io.upm.view.StatusView;
import io.upm.view.StatusView.Concern;
import io.upm.view.StatusView.UnitRow;
import io.upm.view.operation.Poller;
import io.upm.view.status.ClusterReader;
import io.upm.view.status.StatusAssembly;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Waits until a UnitSet or topology is ready, and prints progress. */
final class ReadyWait {
  private final KubernetesClient client;
  private final ClusterReader reader;
  private final PrintWriter progress;

  ReadyWait(KubernetesClient client, ClusterReader reader, PrintWriter progress) {
    this.client = client;
    this.reader = reader;
    this.progress = progress;
  }

  /**
   * Waits until the object is ready or the timeout expires.
   *
   * @return the snapshot that ended the wait, so that a change a moment later doesn't affect the
   *     result
   */
  Snapshot await(String namespace, String name, Duration timeout) throws InterruptedException {
    try (var changes = new ChangeSignal(client, namespace)) {
      return await(
          new Poller(changes::await, progress), timeout, name, () -> reader.read(namespace, name));
    }
  }

  static Snapshot await(Poller poller, Duration timeout, String name, Supplier<Snapshot> snapshots)
      throws InterruptedException {
    return poller
        .pollUntilDone(
            timeout,
            () -> {
              Snapshot snapshot = snapshots.get();
              boolean ready =
                  snapshot.found() && StatusAssembly.assemble(snapshot).readyDespiteWarnings();
              return new Poller.Result<>(
                  snapshot, ready, ready ? "" : progressMessage(snapshot, name));
            })
        .value();
  }

  private static String progressMessage(Snapshot snapshot, String name) {
    if (!snapshot.found()) {
      return name + " doesn't exist yet";
    }
    StatusView view = StatusAssembly.assemble(snapshot);
    String units =
        view.units().stream().map(ReadyWait::progressMessage).collect(Collectors.joining(", "));
    boolean allUnitsReady = view.subject().readyUnits() == view.subject().wantedUnits();
    String concern =
        allUnitsReady && !view.concerns().isEmpty()
            ? "; " + progressMessage(view.concerns().getFirst())
            : "";
    return "%d of %d ready%s%s"
        .formatted(
            view.subject().readyUnits(),
            view.subject().wantedUnits(),
            units.isEmpty() ? "" : " (" + units + ")",
            concern);
  }

  private static String progressMessage(Concern concern) {
    return concern.condition().equals(Concern.WAITING)
        ? "%s is waiting until %s".formatted(concern.about(), concern.reason())
        : "%s: %s".formatted(concern.about(), concern.message());
  }

  private static String progressMessage(UnitRow unit) {
    String state = unit.state().isEmpty() ? "pending" : unit.state();
    return unit.name() + " " + (unit.ready() ? "ready" : state);
  }
}
