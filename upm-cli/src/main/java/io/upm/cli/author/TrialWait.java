package io.upm.cli.author;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.command.LastWords;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.view.Snapshot;
import io.upm.view.Spans;
import io.upm.view.StatusView;
import io.upm.view.StatusView.Concern;
import io.upm.view.StatusView.UnitRow;
import io.upm.view.operation.Patience;
import io.upm.view.status.ClusterReader;
import io.upm.view.status.StatusAssembly;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Waits until the example of {@code upm plugin try} is ready, and fails early if waiting can't
 * help.
 */
final class TrialWait {
  /**
   * These reasons only mean that a restart is pending, which is normal after a new plugin build.
   */
  private static final Set<String> LATER = Set.of("RestartNeeded", "OlderTemplate");

  /** After this many starts, a crash is treated as permanent. */
  private static final int STARTS = 3;

  private final KubernetesClient client;
  private final PrintWriter progress;

  TrialWait(KubernetesClient client, PrintWriter progress) {
    this.client = client;
    this.progress = progress;
  }

  /**
   * Waits for a UnitSet.
   *
   * @return its final status
   * @throws CliException with the cause if it doesn't become ready
   */
  StatusView await(String namespace, String name, Duration limit) throws InterruptedException {
    var reader = new ClusterReader(client);
    try (var changes = new ChangeSignal(client, namespace)) {
      var look =
          new Patience(changes::await, progress)
              .until(limit, () -> look(reader.read(namespace, name)));
      if (look.done()) {
        return look.found();
      }
      throw new CliException(
          ExitCodes.TROUBLE,
          "%s is not ready after %s%s. To keep checking, run: upm status %s -n %s"
              .formatted(name, Spans.of(limit), why(look.found()), name, namespace));
    }
  }

  private Patience.Look<StatusView> look(Snapshot snapshot) {
    StatusView view = new LastWords(client).in(StatusAssembly.assemble(snapshot), snapshot.units());
    hopeless(view)
        .ifPresent(why -> {
          throw new CliException(ExitCodes.TROUBLE, why);
        });
    boolean done = serves(view);
    return new Patience.Look<>(view, done, done ? "" : told(view));
  }

  /** Whether the set serves clients. Pending restarts are ignored. */
  static boolean serves(StatusView view) {
    return view.subject().ready()
        && view.concerns().stream().allMatch(concern -> LATER.contains(concern.reason()));
  }

  /** Returns a problem that waiting can't fix, if there is one. */
  static Optional<String> hopeless(StatusView view) {
    for (Concern concern : view.concerns()) {
      if (concern.message().contains("ImagePullBackOff")
          || concern.message().contains("InvalidImageName")) {
        return Optional.of(
            ("%s: %s%nThe nodes don't have that image and can't pull it. To build one"
                    + " from Debian packages and load it, run this in a checkout of UPM:"
                    + " images/build --packages PACKAGE --load. To use an existing image, add"
                    + " --image VERSION=IMAGE")
                .formatted(concern.about(), concern.message()));
      }
      if (concern.reason().equals("Crashed") && starts(view, concern) >= STARTS) {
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

  private static String told(StatusView view) {
    String units =
        view.units().stream()
            .filter(unit -> !unit.ready())
            .map(unit -> unit.name() + " " + (unit.state().isEmpty() ? "pending" : unit.state()))
            .collect(Collectors.joining(", "));
    return "%d of %d units ready%s%s"
        .formatted(
            view.subject().readyUnits(),
            view.subject().wantedUnits(),
            units.isEmpty() ? "" : " (" + units + ")",
            units.isEmpty() ? why(view) : "");
  }

  private static String why(StatusView view) {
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
