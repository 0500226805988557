package io.upm.cli.backup;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.FleetOptions;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.SetSelector;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.operations.planner.BackupPlanner;
import io.upm.operations.planner.OperationPlan;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm backup}. */
@Command(
    name = "backup",
    description = {
      "Backs up a UnitSet now. If the set has spec.backup, the backup is like its scheduled ones, and expires with them.",
      "With -A, -l or --type, it backs up each selected set. A failure holds back no other set, and --timeout applies to each."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:it failed, or was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm backup demo",
      "  upm backup demo --name before-upgrade --keep --verify",
      "  upm backup -A -l tier=prod"
    })
public final class BackupCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();
  @Mixin private final SetSelector selector = new SetSelector();
  @Mixin private final FleetOptions fleet = new FleetOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "SET",
      description = "Name of the UnitSet." + SetSelector.INSTEAD_OF_NAME)
  private @Nullable String setName;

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

  @Option(
      names = "--snapshot",
      description = "Takes a snapshot of the data volume instead of a backup in the bucket.")
  private boolean snapshot;

  @Option(names = "--keep", description = "Exempts the backup from the set's retention.")
  private boolean keep;

  @Option(
      names = "--verify",
      description = "Restores the backup into a temporary set, and checks its data.")
  private boolean verify;

  @Override
  public Integer call() throws InterruptedException {
    if (snapshot && (store != null || action != null || !parameters.isEmpty())) {
      throw new CliException(
          ExitCodes.USAGE,
          "--snapshot stores nothing in a bucket, so omit --store, --action and --parameter.");
    }
    if (selector.selectsMany()) {
      selector.requireNoName(setName, List.of("--name"));
      try (KubernetesClient client = connection.open()) {
        return new FleetBackup(client, spec, waiting, verify)
            .run(selector.select(client, connection), fleet, set -> plan(client, set));
      }
    }
    String reference = selector.requireName(setName, FleetOptions.NAMES);
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var runner = new PlanRunner(client, namespace, spec);
      UnitSet set =
          StoreOptions.liveSet(client, namespace, reference)
              .orElseThrow(() -> ViewException.notFound("UnitSet", reference, namespace));
      String backup = runner.create(plan(client, set), Backup.class).getMetadata().getName();
      runner.print("created Backup " + backup);
      if (waiting.waits()) {
        PrintWriter err = spec.commandLine().getErr();
        new BackupWait(runner, backup, verify)
            .await(waiting.timeout(), err, err::println, runner::print);
      }
      return ExitCodes.OK;
    }
  }

  private OperationPlan plan(KubernetesClient client, UnitSet set) {
    String namespace = set.getMetadata().getNamespace();
    String owner = set.getMetadata().getName();
    String type = set.getSpec().type();
    var planner =
        new BackupPlanner(
            set,
            new NamespaceReader(client, namespace)
                .find(BackupSchedule.class, Names.backupSchedule(owner)),
            () ->
                plugins
                    .describe(client, type, set.getSpec().pluginVersion())
                    .orElseThrow(() -> plugins.notFound(type)));
    String backup =
        Objects.requireNonNullElse(name, BackupPlanner.defaultName(owner, Instant.now()));
    if (snapshot) {
      return planner.snapshot(backup, keep, verify);
    }
    return planner.plan(
        new BackupPlanner.Request(
            backup,
            StoreOptions.find(client, namespace, store, Optional.of(set)).getMetadata().getName(),
            Optional.ofNullable(action),
            new JsonMapper().valueToTree(parameters),
            keep,
            verify));
  }
}
