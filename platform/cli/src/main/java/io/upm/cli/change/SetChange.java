package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.ProxySpec;
import io.upm.api.UnitSet;
import io.upm.cli.command.ClusterEngines;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.support.WebhookRefusal;
import io.upm.operations.DurationText;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.SetChangeProgress;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.operation.WaitMessages;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.SetPlanner;
import io.upm.operations.status.ClusterReader;
import io.upm.operations.status.StatusAssembly;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Changes a UnitSet's spec, waits until that has taken effect, and prints the progress. */
final class SetChange {
  private static final int MAX_ATTEMPTS = 5;

  private final KubernetesClient client;
  private final String namespace;
  private final CommandLine command;
  private final PlanRunner runner;
  private final WaitOptions waiting;
  private final Instant start = Instant.now();

  SetChange(KubernetesClient client, String namespace, CommandLine command, WaitOptions waiting) {
    this.client = client;
    this.namespace = namespace;
    this.command = command;
    this.runner = new PlanRunner(client, namespace, command.getCommandSpec());
    this.waiting = waiting;
  }

  /**
   * @param name the name, optionally as {@code unitset/NAME}
   */
  UnitSet read(String name) {
    return runner.cluster().require(UnitSet.class, name.replaceFirst("^(unitsets?|us)/", ""));
  }

  /** Patches the set, and returns the name of the one that has the patch. */
  String patch(String name, Consumer<SetEdit> change) {
    for (int attempt = 1; ; attempt++) {
      OperationPlan plan = planner(read(name)).edit(change);
      try {
        runner.run(plan);
        return plan.writes().getFirst().name();
      } catch (KubernetesClientException e) {
        requireAdmitted(e);
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** Reports the webhook's refusal as a mistake in the spec, and not as a fault of the cluster. */
  static void requireAdmitted(KubernetesClientException e) {
    WebhookRefusal.of(e)
        .ifPresent(refusal -> {
          throw new CliException(ExitCodes.FAILURE, refusal.message());
        });
  }

  /**
   * Patches the set and waits for the result.
   *
   * @param summary what is printed once the API server has accepted the change
   */
  int apply(String name, Consumer<SetEdit> change, String summary) throws InterruptedException {
    String edited = patch(name, change);
    print(summary);
    awaitAndReport(edited);
    return ExitCodes.OK;
  }

  /** Waits until a change of a set and its proxy is in effect, unless it is held back. */
  void awaitAndReport(String name) throws InterruptedException {
    if (shouldAwait(name)) {
      awaitWithProxy(name, _ -> true).forEach(this::printResult);
    }
  }

  /** Waits until a change of one set is in effect, and a further condition holds. */
  void awaitSetUnlessHeld(String name, Predicate<Snapshot> also) throws InterruptedException {
    if (shouldAwait(name)) {
      printResult(
          await(name, snapshot -> SetChangeProgress.isDone(snapshot) && also.test(snapshot)));
    }
  }

  /** Waits for a condition, although the units may not apply the change while they run. */
  void awaitUnlessHeld(String name, Predicate<Snapshot> isDone) throws InterruptedException {
    if (shouldAwait(name)) {
      await(name, isDone);
    }
  }

  /** Whether the user waits, and the set doesn't hold changes back. */
  private boolean shouldAwait(String name) {
    Snapshot now = new ClusterReader(client).read(namespace, name);
    return waiting.waits()
        && now.set().flatMap(set -> SetChangeProgress.holdsChanges(set, now.units())).isEmpty();
  }

  /**
   * Waits for a set, and then for its proxy if it has one.
   *
   * @param also a further condition for the set
   * @return their final states
   */
  List<Snapshot> awaitWithProxy(String name, Predicate<Snapshot> also) throws InterruptedException {
    Snapshot database =
        await(name, snapshot -> SetChangeProgress.isDone(snapshot) && also.test(snapshot));
    return database.set().filter(set -> set.getSpec().proxy() != null).isPresent()
        ? List.of(database, await(name + ProxySpec.SUFFIX, SetChangeProgress::isDone))
        : List.of(database);
  }

  private Snapshot await(String name, Predicate<Snapshot> isDone) throws InterruptedException {
    var reader = new ClusterReader(client);
    var messages = new WaitMessages(name);
    return await(
        "upm status " + name,
        () -> {
          Snapshot snapshot = reader.read(namespace, name);
          boolean done = isDone.test(snapshot);
          return new Poller.Result<>(
              snapshot, done, done ? "" : messages.next(snapshot, Instant.now()));
        });
  }

  /**
   * Polls until the check is done. All waits of one command share its timeout.
   *
   * @param checkCommand the command that shows the state after a timeout
   */
  <T> T await(String checkCommand, Supplier<Poller.Result<T>> check) throws InterruptedException {
    return runner.await(
        Duration.between(Instant.now(), start.plus(waiting.timeout())), checkCommand, check);
  }

  /** Polls until the check is done or the command's timeout expires, and returns the last state. */
  <T> T awaitUntilTimeout(Supplier<Poller.Result<T>> check) throws InterruptedException {
    try (var changes = new ChangeSignal(client, namespace)) {
      return new Poller(changes, command.getErr())
          .pollUntilDone(Duration.between(Instant.now(), start.plus(waiting.timeout())), check)
          .value();
    }
  }

  void printResult(Snapshot snapshot) {
    StatusView view = StatusAssembly.assemble(snapshot);
    StatusView.Subject set = view.subject();
    print(
        "%s is ready after %s: %s %s, %d %s%s."
            .formatted(
                set.name(),
                DurationText.format(Duration.between(start, Instant.now())),
                set.engine(),
                set.version(),
                set.readyUnits(),
                set.readyUnits() == 1 ? "unit" : "units",
                set.mode().isEmpty() ? "" : ", mode " + set.mode()));
    view.warnings().forEach(warning -> print("Warning: " + warning));
    SetChangeProgress.restartNotice(snapshot).ifPresent(this::print);
  }

  PlanRunner runner() {
    return runner;
  }

  SetPlanner planner(UnitSet set) {
    return new SetPlanner(
        runner.cluster(),
        set,
        one ->
            ClusterEngines.find(
                ClusterEngines.list(client, command.getCommandSpec()),
                one.getSpec().type(),
                one.getSpec().pluginVersion()));
  }

  void print(String line) {
    runner.print(line);
  }
}
