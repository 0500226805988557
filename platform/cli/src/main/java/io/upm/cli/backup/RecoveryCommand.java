package io.upm.cli.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Recovery;
import io.upm.api.RecoveryStatus;
import io.upm.api.UnitSet;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.Printable;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.RecoveryText;
import io.upm.operations.NamespaceReader;
import io.upm.operations.backup.AccidentChooser;
import io.upm.operations.backup.AccidentSearch;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.operation.Poller;
import io.upm.operations.planner.InspectionPlanner;
import io.upm.operations.planner.ObjectWrite;
import io.upm.operations.planner.RecoveryPlanner;
import io.upm.spi.capability.AccidentList;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm recovery}. */
@Command(
    name = "recovery",
    description = {
      "Shows or cancels a recovery. If it was started with upm recover --inspect, this also moves its temporary"
          + " server to a later target, and loads the data."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:it was refused, failed, or was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      "3:the Recovery or the transaction was not found",
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm recovery demo-x7k2p",
      "  upm recovery demo-x7k2p --until 2026-11-22T14:03:59Z",
      "  upm recovery demo-x7k2p --load"
    })
public final class RecoveryCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Parameters(
      paramLabel = "NAME",
      description = "Name of the Recovery. upm recover SET lists them.")
  private String name;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Moves the temporary server forward to this time, which needs its zone.")
  private @Nullable String until;

  @Option(
      names = "--before",
      paramLabel = "TRANSACTION",
      description =
          "Moves the temporary server forward to just before this listed transaction or restore point.")
  private @Nullable String before;

  @Option(names = "--load", description = "Ends the inspection, and loads the data into the set.")
  private boolean load;

  @Option(names = "--cancel", description = "Cancels the recovery, and deletes its temporary set.")
  private boolean cancel;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "text (default), json or yaml.")
  private BackupsCommand.Format output = BackupsCommand.Format.TEXT;

  @Override
  public Integer call() throws InterruptedException {
    checkOptions();
    try (KubernetesClient client = connection.open()) {
      var runner = new PlanRunner(client, connection.namespace(client), spec);
      Recovery recovery = runner.cluster().require(Recovery.class, name.strip());
      if (cancel) {
        cancel(runner, recovery);
      } else if (isChange()) {
        change(runner, recovery);
      } else {
        print(runner, recovery);
      }
      return ExitCodes.OK;
    }
  }

  private boolean isChange() {
    return load || until != null || before != null;
  }

  private void checkOptions() {
    if (before != null && before.isBlank()) {
      throw new CliException(ExitCodes.USAGE, "--before: the value is empty.");
    }
    if (before != null && until != null) {
      throw new CliException(ExitCodes.USAGE, "use either --before or --until.");
    }
    if (cancel && isChange()) {
      throw new CliException(ExitCodes.USAGE, "--cancel takes no --until, --before or --load.");
    }
  }

  private void change(PlanRunner runner, Recovery recovery) throws InterruptedException {
    var planner = new InspectionPlanner(recovery, Instant.now());
    Optional<InspectionPlanner.Target> target = findTarget(planner, runner.cluster(), recovery);
    RecoveryPlanner.Planned planned =
        load ? planner.load(target) : planner.move(target.orElseThrow());
    planned.steps().forEach(step -> progress().println(Printable.line(step)));
    progress().flush();
    if (load) {
      confirmation.requireYes("Load it?");
    }
    runner.run(planned.plan());
    if (!waiting.waits()) {
      print(runner, runner.cluster().require(Recovery.class, name.strip()));
      return;
    }
    Recovery settled =
        await(runner, recovery, one -> one.ended() || one.awaitsUser())
            .orElseThrow(() ->
                new CliException(ExitCodes.FAILURE, "Recovery %s was deleted.".formatted(name)));
    RecoveryStatus status = settled.getStatus();
    if (status.phase() == RecoveryStatus.Phase.FAILED
        || (status.inspection() != null && status.inspection().refusal() != null)) {
      throw new CliException(ExitCodes.FAILURE, Printable.line(status.message()));
    }
    print(runner, settled);
  }

  private Optional<InspectionPlanner.Target> findTarget(
      InspectionPlanner planner, NamespaceReader cluster, Recovery recovery)
      throws InterruptedException {
    if (before == null) {
      return Optional.ofNullable(until).map(planner::atTime);
    }
    UnitSet set = cluster.require(UnitSet.class, recovery.getSpec().unitSet());
    AccidentList list =
        AccidentSearch.forTransaction(set, before).run(cluster.client(), progress());
    return Optional.of(planner.before(new AccidentChooser(set, list).entry(before)));
  }

  private void cancel(PlanRunner runner, Recovery recovery) throws InterruptedException {
    if (recovery.ended()) {
      throw new CliException(
          ExitCodes.FAILURE,
          Printable.line(
              "Recovery %s has ended already: %s".formatted(name, recovery.getStatus().message())));
    }
    confirmation.requireYes(
        Printable.line("Cancel the recovery of %s?".formatted(recovery.getSpec().subject())));
    runner.send(ObjectWrite.delete(recovery));
    if (waiting.waits()) {
      var _ = await(runner, recovery, _ -> false);
    }
    runner.print("Recovery %s is cancelled. A load that has finished stays.".formatted(name));
  }

  /** Returns empty once it is deleted. */
  private Optional<Recovery> await(PlanRunner runner, Recovery previous, Predicate<Recovery> isDone)
      throws InterruptedException {
    return runner.await(
        new GrowingPause(),
        waiting.timeout(),
        "upm recovery " + name,
        () -> {
          Optional<Recovery> found = runner.cluster().find(Recovery.class, name.strip());
          return new Poller.Result<>(
              found,
              found.map(isDone::test).orElse(true),
              found
                  .filter(isDone.negate())
                  // Until the runtime has seen the change, the status is that of the inspection.
                  .filter(one -> !Objects.equals(one.getStatus(), previous.getStatus()))
                  .map(one -> RecoveryText.progress(one, Instant.now()))
                  .orElse(""));
        });
  }

  private void print(PlanRunner runner, Recovery recovery) {
    PrintWriter out = spec.commandLine().getOut();
    switch (output) {
      case JSON -> out.print(StatusCommand.json(recovery));
      case YAML -> out.print(Serialization.asYaml(recovery));
      case TEXT ->
          (recovery.getStatus() == null
                  ? List.of("The runtime has not begun this recovery.")
                  : RecoveryText.result(recovery.getStatus()))
              .forEach(runner::print);
    }
    out.flush();
  }

  private PrintWriter progress() {
    return spec.commandLine().getErr();
  }
}
