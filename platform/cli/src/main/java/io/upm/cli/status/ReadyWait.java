package io.upm.cli.status;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.ChangeSignal;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.WaitMessages;
import io.upm.operations.status.ClusterReader;
import io.upm.operations.status.StatusAssembly;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/** Waits until a UnitSet or topology is ready, and prints progress. */
public final class ReadyWait {
  private final KubernetesClient client;
  private final ClusterReader reader;
  private final PrintWriter progress;

  public ReadyWait(KubernetesClient client, ClusterReader reader, PrintWriter progress) {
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
  public Snapshot await(String namespace, String name, Duration timeout)
      throws InterruptedException {
    try (var changes = new ChangeSignal(client, namespace)) {
      return await(
          new Poller(changes, progress), timeout, name, () -> reader.read(namespace, name));
    }
  }

  public static Snapshot await(
      Poller poller, Duration timeout, String name, Supplier<Snapshot> snapshots)
      throws InterruptedException {
    return poller.pollUntilDone(timeout, check(name, snapshots)).value();
  }

  public static Supplier<Poller.Result<Snapshot>> check(String name, Supplier<Snapshot> snapshots) {
    var messages = new WaitMessages(name);
    return () -> {
      Snapshot snapshot = snapshots.get();
      boolean ready = snapshot.found() && StatusAssembly.assemble(snapshot).readyDespiteWarnings();
      return new Poller.Result<>(
          snapshot, ready, ready ? "" : messages.next(snapshot, Instant.now()));
    };
  }
}
