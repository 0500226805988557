package io.upm.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.BackupStore;
import io.upm.api.Recovery;
import io.upm.api.RecoveryStatus;
import io.upm.api.UnitSet;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.Printable;
import io.upm.cli.support.SuggestedCommands;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.RecoveryText;
import io.upm.records.recovery.AccidentList;
import io.upm.view.backup.AccidentSearch;
import io.upm.view.bucket.BackupCatalog;
import io.upm.view.catalog.StoredSet;
import io.upm.view.operation.Poller;
import io.upm.view.planner.KnownEngine;
import io.upm.view.planner.NamespaceReader;
import io.upm.view.planner.RecoveryPlanner;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm recover}. */
@Command(
    name = "recover",
    description = {
      "Brings a dropped table or database back into a running set. Without --database, it lists the drops"
          + " and truncations in the recovery window. Nothing is overwritten: if the name is taken, the copy gets another one."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:it was refused, failed, or was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      "3:the set or the accident was not found",
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm recover demo",
      "  upm recover demo --database shop --table items",
      "  upm recover demo --database shop --until 2026-11-22T14:03:59Z"
    })
public final class RecoverCommand extends BaseCommand {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();

  @Parameters(paramLabel = "SET", description = "Name of the UnitSet.")
  private String name;

  @Option(
      names = "--database",
      paramLabel = "DATABASE",
      description = "Database to recover, or the one that had the table.")
  private @Nullable String database;

  @Option(
      names = "--table",
      paramLabel = "[SCHEMA.]TABLE",
      description = "Table to recover. Default: the whole database.")
  private @Nullable String table;

  @Option(
      names = "--before",
      paramLabel = "TRANSACTION",
      description =
          "Recovers the state just before this listed transaction. Default: the last drop or truncation.")
  private @Nullable String before;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Recovers the state at this time, which needs its zone.")
  private @Nullable String until;

  @Option(names = "--endpoint", paramLabel = "URL", description = StoreOptions.ENDPOINT_DESCRIPTION)
  private @Nullable String endpoint;

  @Option(
      names = "--dry-run",
      description = "Prints the plan and the manifest instead of recovering.")
  private boolean dryRun;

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
      UnitSet set = runner.cluster().require(UnitSet.class, name.strip());
      requireCrd(client);
      var planner =
          new RecoveryPlanner(
              runner.cluster(),
              set,
              plugins
                  .describe(client, set.getSpec().type(), /* pluginVersion= */ "")
                  .map(KnownEngine::spec),
              () -> readBucket(runner.cluster(), set),
              Instant.now());
      if (database == null) {
        list(runner, planner, set);
      } else if (until != null) {
        recover(runner, planner.atTime(database, Optional.ofNullable(table), until));
      } else {
        var search =
            new AccidentSearch(
                set,
                Optional.of(database),
                Optional.ofNullable(table),
                Optional.ofNullable(before));
        recover(
            runner,
            planner.beforeAccident(search, search.runWithWholeTransaction(client, progress())));
      }
      return ExitCodes.OK;
    }
  }

  private void checkOptions() {
    for (String option : List.of("--database", "--table", "--before", "--until")) {
      String value = spec.findOption(option).getValue();
      // A script's unset variable must not select the whole database, or another time.
      if (value != null && value.isBlank()) {
        throw new CliException(ExitCodes.USAGE, option + ": the value is empty.");
      }
      if (value != null && database == null) {
        throw new CliException(
            ExitCodes.USAGE,
            "%s needs --database. To list what was dropped, omit both.".formatted(option));
      }
    }
    if (before != null && until != null) {
      throw new CliException(ExitCodes.USAGE, "use either --before or --until.");
    }
  }

  private static void requireCrd(KubernetesClient client) {
    APIResourceList served = client.getApiResources(HasMetadata.getApiVersion(Recovery.class));
    if (served == null
        || served.getResources().stream().noneMatch(one -> one.getKind().equals("Recovery"))) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          "this cluster has no CRD for Recoveries. Upgrade UPM, with its CRDs.");
    }
  }

  private StoredSet readBucket(NamespaceReader cluster, UnitSet set) {
    BackupStore store =
        StoreOptions.find(
            cluster.client(), cluster.namespace(), /* name= */ null, Optional.of(set));
    String path = cluster.namespace() + "/" + set.getMetadata().getName();
    try (var bucket = StoreOptions.open(cluster.client(), store, endpoint)) {
      return new BackupCatalog(bucket, store.getSpec().keyPrefix(), progress())
          .read(path).stream().findFirst().orElseThrow(() -> BackupsCommand.noBackups(store, path));
    }
  }

  private void list(PlanRunner runner, RecoveryPlanner planner, UnitSet set)
      throws InterruptedException {
    AccidentList list = AccidentSearch.forAll(set).run(runner.cluster().client(), progress());
    var lines = new ArrayList<>(RecoveryText.accidents(set, list, planner.window()));
    lines.addAll(RecoveryText.recoveries(planner.recoveries()));
    print(runner, list, lines);
  }

  private void recover(PlanRunner runner, RecoveryPlanner.Planned planned)
      throws InterruptedException {
    planned.steps().forEach(step -> progress().println(Printable.line(step)));
    progress().flush();
    runner.preview(planned.plan());
    if (dryRun) {
      JsonNode manifest = planned.plan().writes().getFirst().body();
      print(runner, manifest, Serialization.asYaml(manifest).lines().toList());
      return;
    }
    confirmation.requireYes("Recover it?");
    Recovery created = runner.create(planned.plan(), Recovery.class);
    String started =
        "Recovery %1$s has started, and continues if this command ends. To cancel it, run: kubectl delete recovery %1$s -n %2$s"
            .formatted(created.getMetadata().getName(), runner.cluster().namespace());
    if (!waiting.waits()) {
      print(runner, created, List.of(started));
      return;
    }
    progress().println(SuggestedCommands.inContext(spec.commandLine(), started));
    Recovery ended =
        runner.await(
            () -> Thread.sleep(POLL_INTERVAL),
            waiting.timeout(),
            "upm recover " + name,
            () -> checkProgress(runner.cluster(), created.getMetadata().getName()));
    if (ended.getStatus().phase() == RecoveryStatus.Phase.FAILED) {
      throw new CliException(ExitCodes.FAILURE, Printable.line(ended.getStatus().message()));
    }
    print(runner, ended, RecoveryText.result(ended.getStatus()));
  }

  private static Poller.Result<Recovery> checkProgress(NamespaceReader cluster, String name) {
    Recovery recovery =
        cluster
            .find(Recovery.class, name)
            .orElseThrow(() ->
                new CliException(ExitCodes.FAILURE, "Recovery %s was deleted.".formatted(name)));
    return new Poller.Result<>(
        recovery,
        recovery.ended(),
        recovery.ended() ? "" : RecoveryText.progress(recovery, Instant.now()));
  }

  private void print(PlanRunner runner, Object data, List<String> text) {
    PrintWriter out = spec.commandLine().getOut();
    switch (output) {
      case JSON -> out.print(StatusCommand.json(data));
      case YAML -> out.print(Serialization.asYaml(data));
      case TEXT -> text.forEach(runner::print);
    }
    out.flush();
  }

  private PrintWriter progress() {
    return spec.commandLine().getErr();
  }
}
