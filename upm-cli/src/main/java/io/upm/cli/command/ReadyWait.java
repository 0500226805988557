package io.upm.cli.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.ChangeSignal;
import io.upm.view.Snapshot;
import io.upm.view.StatusView;
import io.upm.view.StatusView.Concern;
import io.upm.view.StatusView.UnitRow;
import io.upm.view.operation.Patience;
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
  Snapshot await(String namespace, String name, Duration limit) throws InterruptedException {
    try (var changes = new ChangeSignal(client, namespace)) {
      return await(
          new Patience(changes::await, progress), limit, name, () -> reader.read(namespace, name));
    }
  }

  static Snapshot await(
      Patience patience, Duration limit, String name, Supplier<Snapshot> snapshots)
      throws InterruptedException {
    return patience
        .until(
            limit,
            () -> {
              Snapshot snapshot = snapshots.get();
              boolean well =
                  snapshot.found() && StatusAssembly.assemble(snapshot).readyDespiteWarnings();
              return new Patience.Look<>(snapshot, well, well ? "" : tell(snapshot, name));
            })
        .found();
  }

  private static String tell(Snapshot snapshot, String name) {
    if (!snapshot.found()) {
      return name + " doesn't exist yet";
    }
    StatusView view = StatusAssembly.assemble(snapshot);
    String units = view.units().stream().map(ReadyWait::tell).collect(Collectors.joining(", "));
    boolean all = view.subject().readyUnits() == view.subject().wantedUnits();
    String concern =
        all && !view.concerns().isEmpty() ? "; " + tell(view.concerns().getFirst()) : "";
    return "%d of %d ready%s%s"
        .formatted(
            view.subject().readyUnits(),
            view.subject().wantedUnits(),
            units.isEmpty() ? "" : " (" + units + ")",
            concern);
  }

  private static String tell(Concern concern) {
    return concern.condition().equals(Concern.WAITING)
        ? "%s is waiting until %s".formatted(concern.about(), concern.reason())
        : "%s: %s".formatted(concern.about(), concern.message());
  }

  private static String tell(UnitRow unit) {
    String state = unit.state().isEmpty() ? "pending" : unit.state();
    return unit.name() + " " + (unit.ready() ? "ready" : state);
  }
}
