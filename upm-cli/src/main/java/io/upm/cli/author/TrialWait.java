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

/** Waits until the database of a trial serves, and no longer than there is hope for it. */
final class TrialWait {
  /** Reasons of what a new build of a plugin may well leave to its author. */
  private static final Set<String> LATER = Set.of("RestartNeeded", "OlderTemplate");

  /** So often an engine is started before its end is taken for a fault. */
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
   * @return how it is then
   * @throws CliException when it won't serve, with why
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
          "%s doesn't serve after %s%s; it goes on: upm status %s -n %s"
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

  /** Whether clients are served, whatever waits for a restart. */
  static boolean serves(StatusView view) {
    return view.subject().ready()
        && view.concerns().stream().allMatch(concern -> LATER.contains(concern.reason()));
  }

  /** What no waiting helps against; empty while there is hope. */
  static Optional<String> hopeless(StatusView view) {
    for (Concern concern : view.concerns()) {
      if (concern.message().contains("ImagePullBackOff")
          || concern.message().contains("InvalidImageName")) {
        return Optional.of(
            ("%s: %s%nThe nodes don't have that image, and can't pull it. From a checkout of UPM,"
                    + " one is made of Debian's packages and loaded: images/build --packages PACKAGE"
                    + " --load. One that is there is named: --image VERSION=IMAGE")
                .formatted(concern.about(), concern.message()));
      }
      if (concern.reason().equals("Crashed") && starts(view, concern) >= STARTS) {
        return Optional.of(
            "%s: %s%nMore of it: %s"
                .formatted(concern.about(), concern.message(), concern.advice()));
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
