package io.upm.cli.author;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.DurationText;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.StatusView.UnitRow;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.WaitMessages;
import io.upm.operations.status.ClusterReader;
import io.upm.operations.status.CrashLog;
import io.upm.operations.status.StatusAssembly;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Waits until the example of {@code upm plugin try} is ready, and fails early if waiting can't
 * help.
 */
final class PluginTryWait {
  /**
   * These reasons only mean that a restart is pending, which is normal after a new plugin build.
   */
  private static final Set<String> PENDING_RESTART_REASONS =
      Set.of("RestartNeeded", "OlderTemplate");

  /** After this many starts, a crash is treated as permanent. */
  private static final int MAX_STARTS = 3;

  private final KubernetesClient client;
  private final PrintWriter progress;

  PluginTryWait(KubernetesClient client, PrintWriter progress) {
    this.client = client;
    this.progress = progress;
  }

  /**
   * Waits for a UnitSet.
   *
   * @return its final status
   * @throws CliException with the cause if it doesn't become ready
   */
  StatusView await(String namespace, String name, Duration timeout) throws InterruptedException {
    var reader = new ClusterReader(client);
    var messages = new WaitMessages(name);
    try (var changes = new ChangeSignal(client, namespace)) {
      var result =
          new Poller(changes, progress)
              .pollUntilDone(timeout, () -> check(reader.read(namespace, name), messages));
      if (result.done()) {
        return result.value();
      }
      throw new CliException(
          ExitCodes.FAILURE,
          "%s is not ready after %s%s. To keep checking, run: upm status %s -n %s"
              .formatted(
                  name,
                  DurationText.format(timeout),
                  firstProblem(result.value()),
                  name,
                  namespace));
    }
  }

  private Poller.Result<StatusView> check(Snapshot snapshot, WaitMessages messages) {
    StatusView view =
        CrashLog.readingFrom(client).addTo(StatusAssembly.assemble(snapshot), snapshot.units());
    fatalProblem(view)
        .ifPresent(message -> {
          throw new CliException(ExitCodes.FAILURE, message);
        });
    boolean done = isServing(view);
    return new Poller.Result<>(view, done, done ? "" : messages.next(snapshot, Instant.now()));
  }

  /** Whether the set serves clients. Pending restarts are ignored. */
  static boolean isServing(StatusView view) {
    return view.subject().ready()
        && view.concerns().stream()
            .allMatch(concern -> PENDING_RESTART_REASONS.contains(concern.reason()));
  }

  /** Returns a problem that waiting can't fix, if there is one. */
  static Optional<String> fatalProblem(StatusView view) {
    for (Concern concern : view.concerns()) {
      if (concern.reason().equals("ImageUnavailable")
          || concern.message().contains("ImagePullBackOff")
          || concern.message().contains("InvalidImageName")) {
        return Optional.of(
            ("%s: %s%nThe nodes don't have that image and can't pull it. To build one"
                    + " from Debian packages and load it, run this in a checkout of UPM:"
                    + " images/build --packages PACKAGE --load. To use an existing image, add"
                    + " --image VERSION=IMAGE")
                .formatted(concern.about(), concern.message()));
      }
      if (concern.reason().equals("Crashed") && starts(view, concern) >= MAX_STARTS) {
        return Optional.of(
            "%s: %s%n%s".formatted(concern.about(), concern.message(), concern.advice()));
      }
    }
    return Optional.empty();
  }

  private static int starts(StatusView view, Concern concern) {
    return view.units().stream()
        .filter(unit -> concern.about().endsWith(" " + unit.name()))
        .map(UnitRow::engineStarts)
        .filter(starts -> starts != null)
        .findFirst()
        .orElse(0);
  }

  private static String firstProblem(StatusView view) {
    return view.concerns().stream()
        .findFirst()
        .map(concern ->
            ": %s: %s"
                .formatted(
                    concern.about(),
                    concern.message().isEmpty() ? concern.reason() : concern.message()))
        .orElse("");
  }
}
