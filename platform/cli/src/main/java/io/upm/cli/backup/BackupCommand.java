package io.upm.cli.backup;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupStatus;
import io.upm.api.Names;
import io.upm.api.TrialStatus;
import io.upm.api.UnitSet;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.SizeText;
import io.upm.operations.ViewException;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.operation.Poller;
import io.upm.operations.planner.BackupPlanner;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm backup}. */
@Command(
    name = "backup",
    description = {
      "Backs up a UnitSet now. If the set has spec.backup, the backup is like its scheduled ones, and expires with them."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:it failed, or was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm backup demo", "  upm backup demo --name before-upgrade --keep --verify"})
public final class BackupCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();

  @Parameters(paramLabel = "SET", description = "Name of the UnitSet.")
  private String setName;

  @Option(names = "--store", paramLabel = "NAME", description = StoreOptions.DESCRIPTION)
  private @Nullable String store;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the Backup. Default: the set's name and the time.")
  private @Nullable String name;

  @Option(
      names = "--action",
      paramLabel = "ACTION",
      description = "Backup action. Default: that of the set's full backups.")
  private @Nullable String action;

  @Option(
      names = {"-p", "--parameter"},
      paramLabel = "NAME=VALUE",
      description = "Parameter of the action. Can be repeated.")
  private Map<String, String> parameters = Map.of();

  @Option(names = "--keep", description = "Exempts the backup from the set's retention.")
  private boolean keep;

  @Option(
      names = "--verify",
      description = "Restores the backup into a temporary set, and checks its data.")
  private boolean verify;

  @Override
  public Integer call() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var runner = new PlanRunner(client, namespace, spec);
      UnitSet set =
          StoreOptions.liveSet(client, namespace, setName)
              .orElseThrow(() -> ViewException.notFound("UnitSet", setName, namespace));
      String owner = set.getMetadata().getName();
      String type = set.getSpec().type();
      var planner =
          new BackupPlanner(
              set,
              runner.cluster().find(BackupSchedule.class, Names.backupSchedule(owner)),
              () ->
                  plugins
                      .describe(client, type, set.getSpec().pluginVersion())
                      .orElseThrow(() -> plugins.notFound(type)));
      var request =
          new BackupPlanner.Request(
              Objects.requireNonNullElse(name, BackupPlanner.defaultName(owner, Instant.now())),
              StoreOptions.find(client, namespace, store, Optional.of(set)).getMetadata().getName(),
              Optional.ofNullable(action),
              new JsonMapper().valueToTree(parameters),
              keep,
              verify);
      Backup backup = runner.create(planner.plan(request), Backup.class);
      runner.print("created Backup " + backup.getMetadata().getName());
      if (waiting.waits()) {
        await(runner, request.name());
      }
      return ExitCodes.OK;
    }
  }

  private void await(PlanRunner runner, String backup) throws InterruptedException {
    Supplier<CliException> deleted =
        () -> new CliException(ExitCodes.FAILURE, "Backup %s was deleted".formatted(backup));
    BackupStatus status =
        runner
            .await(
                new GrowingPause(),
                waiting.timeout(),
                "kubectl get backup.upm.syntropycloud.io " + backup,
                () -> progress(runner.cluster().find(Backup.class, backup).orElseThrow(deleted)))
            .getStatus();
    if (status.phase() != BackupStatus.Phase.SUCCEEDED) {
      throw new CliException(ExitCodes.FAILURE, "the backup failed: " + status.message());
    }
    // The message names what the backup lacks or may change.
    spec.commandLine().getErr().println(status.message());
    runner.print(
        "stored %s in %s"
            .formatted(
                SizeText.format(Objects.requireNonNullElse(status.storedBytes(), 0L)),
                status.location()));
    TrialStatus trial = status.trial();
    if (trial != null && !Boolean.TRUE.equals(trial.passed())) {
      throw new CliException(ExitCodes.FAILURE, "the test restore failed: " + trial.message());
    }
    if (trial != null) {
      runner.print(String.valueOf(trial.message()));
    }
  }

  private Poller.Result<Backup> progress(Backup backup) {
    BackupStatus status = backup.getStatus();
    if (status == null) {
      return new Poller.Result<>(backup, false, "starting");
    }
    if (!status.finished()) {
      return new Poller.Result<>(
          backup, false, RestoreWait.progressText(status.message(), status.progress()));
    }
    TrialStatus trial = status.trial();
    boolean done =
        !verify
            || status.phase() != BackupStatus.Phase.SUCCEEDED
            || (trial != null && trial.ended());
    return new Poller.Result<>(
        backup, done, done || trial == null ? "" : "test restore: " + trial.message());
  }
}
