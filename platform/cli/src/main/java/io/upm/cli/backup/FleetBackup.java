package io.upm.cli.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.FleetOptions;
import io.upm.cli.support.FleetOutput;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.FleetText;
import io.upm.operations.ViewException;
import io.upm.operations.fleet.FleetMember;
import io.upm.operations.fleet.FleetSelection;
import io.upm.operations.planner.OperationPlan;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Backs up the selected sets, some at a time. A failure holds back no other set. A set with data
 * whose backup can't be planned counts as failed, so that a script doesn't rely on it.
 */
final class FleetBackup {
  private final KubernetesClient client;
  private final CommandSpec command;
  private final WaitOptions waiting;
  private final boolean verify;
  private final FleetOutput output;

  FleetBackup(KubernetesClient client, CommandSpec command, WaitOptions waiting, boolean verify) {
    this.client = client;
    this.command = command;
    this.waiting = waiting;
    this.verify = verify;
    this.output = new FleetOutput(command.commandLine());
  }

  /** Returns the exit code. */
  int run(FleetSelection selection, FleetOptions options, Function<UnitSet, OperationPlan> planner)
      throws InterruptedException {
    int parallel = options.parallel();
    int skipped = 0;
    List<Callable<Boolean>> backups = new ArrayList<>();
    for (UnitSet set : selection.sets()) {
      FleetMember member = FleetMember.of(set);
      Optional<String> exclusion = selection.exclusionFromBackup(set);
      if (exclusion.isPresent()) {
        output.print(FleetText.row(member, "skipped", exclusion.get()));
        skipped++;
        continue;
      }
      try {
        OperationPlan plan = planner.apply(set);
        backups.add(() -> backUp(member, plan, options));
      } catch (ViewException | CliException | KubernetesClientException e) {
        output.print(FleetText.row(member, "failed", String.valueOf(e.getMessage())));
      }
    }
    int succeeded;
    try (var threads = Executors.newFixedThreadPool(parallel, Thread.ofVirtual().factory())) {
      succeeded = threads.invokeAll(backups).stream().filter(Future::resultNow).toList().size();
    }
    int failed = selection.sets().size() - skipped - succeeded;
    output.print(
        "%d %s, %d failed, %d skipped.".formatted(succeeded, outcome(options), failed, skipped));
    if (failed > 0 || succeeded == 0) {
      throw new CliException(
          ExitCodes.FAILURE,
          failed > 0
              ? "the backup has failed for " + FleetText.sets(failed)
              : "no selected set can be backed up");
    }
    return ExitCodes.OK;
  }

  private boolean backUp(FleetMember member, OperationPlan plan, FleetOptions options)
      throws InterruptedException {
    String name = plan.writes().getFirst().name();
    String result = "Backup " + name;
    try {
      if (!options.isDryRun()) {
        var runner = new PlanRunner(client, member.namespace(), command);
        plan.writes().forEach(runner::send);
        if (waiting.waits()) {
          var wait = new BackupWait(runner, name, verify);
          var silent = new PrintWriter(Writer.nullWriter());
          var lines = new ArrayList<String>();
          wait.await(
              waiting.timeout(),
              silent,
              note -> output.note("%s: %s".formatted(member, note)),
              lines::add);
          result += ": " + String.join("; ", lines);
        }
      }
      output.print(FleetText.row(member, outcome(options), result));
      return true;
    } catch (CliException | KubernetesClientException e) {
      output.print(FleetText.row(member, "failed", result + ": " + e.getMessage()));
      return false;
    }
  }

  private String outcome(FleetOptions options) {
    if (options.isDryRun()) {
      return "planned";
    }
    return waiting.waits() ? "backed up" : "started";
  }
}
