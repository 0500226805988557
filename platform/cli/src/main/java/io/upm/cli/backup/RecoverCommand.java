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
import io.upm.cli.text.AccidentText;
import io.upm.cli.text.RecoveryText;
import io.upm.operations.NamespaceReader;
import io.upm.operations.backup.AccidentChooser;
import io.upm.operations.backup.AccidentGroup;
import io.upm.operations.backup.AccidentSearch;
import io.upm.operations.backup.RecoveryChoice;
import io.upm.operations.backup.RecoveryScope;
import io.upm.operations.bucket.BackupCatalog;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.operation.Poller;
import io.upm.operations.planner.KnownEngine;
import io.upm.operations.planner.RecoveryPlanner;
import io.upm.operations.planner.RecoveryPlanner.Load;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code upm recover}. */
@Command(
    name = "recover",
    description = {
      "Brings dropped or changed tables, schemas, a database or a topic back into a running set. Without options, it lists the"
          + " accidents and restore points in the recovery window. Nothing is overwritten: if a name is taken, the copy gets another one."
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
      "  upm recover demo --accident 755",
      "  upm recover demo --restore-point before-v42",
      "  upm recover demo --database shop --table items --table orders",
      "  upm recover demo --database shop --until 2026-11-22T14:03:59Z",
      "  upm recover events --topic orders"
    })
public final class RecoverCommand extends BaseCommand {
  private static final List<String> TARGET_OPTIONS =
      List.of("--accident", "--before", "--restore-point", "--until");
  private static final List<String> SELECTING_OPTIONS =
      Stream.concat(Stream.of("--database", "--schema", "--table"), TARGET_OPTIONS.stream())
          .toList();

  /**
   * The list as JSON or YAML.
   *
   * @param groups the entries that belong together
   */
  private record Listing(
      List<Accident> accidents, List<Group> groups, List<String> notes, boolean incomplete) {}

  private record Group(
      String time,
      String database,
      List<String> schemas,
      List<String> tables,
      List<String> transactions,
      boolean routine) {
    static Group of(AccidentGroup group) {
      RecoveryScope scope = group.scope();
      return new Group(
          group.first().time().toString(),
          scope.database(),
          scope.schemas(),
          scope.tables(),
          group.statements().stream().map(Accident::transaction).distinct().toList(),
          group.isRoutine());
    }
  }

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();

  @Parameters(paramLabel = "SET", description = "Name of the UnitSet.")
  private String name;

  @Option(
      names = "--accident",
      paramLabel = "TRANSACTION",
      description =
          "Recovers everything that the accident with this listed transaction has hit. With the name of a"
              + " restore point: everything that is listed since.")
  private @Nullable String accident;

  @Option(
      names = {"--database", "--topic"},
      paramLabel = "DATABASE",
      description = "Database or topic to recover, or the database that had the tables or schemas.")
  private @Nullable String database;

  @Option(
      names = "--schema",
      paramLabel = "SCHEMA",
      description =
          "Schema to recover, with its tables, views, sequences, functions and types. It can be repeated.")
  private List<String> schemas = new ArrayList<>();

  @Option(
      names = "--table",
      paramLabel = "[SCHEMA.]TABLE",
      description = "Table to recover. It can be repeated. Default: the whole database.")
  private List<String> tables = new ArrayList<>();

  @Option(
      names = "--before",
      paramLabel = "TRANSACTION",
      description =
          "Recovers the state just before this listed transaction. Default: the accident of the named objects.")
  private @Nullable String before;

  @Option(
      names = "--restore-point",
      paramLabel = "NAME",
      description =
          "Recovers the state at this restore point. Without --database: of each table and schema that is listed since.")
  private @Nullable String restorePoint;

  @Option(
      names = "--inspect",
      description =
          "Waits before the load, so that you can query the temporary server and move it forward.")
  private boolean inspect;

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
      if (database == null && accident == null && restorePoint == null) {
        list(runner, planner, set);
      } else if (database != null && until != null) {
        recover(runner, planner.atTime(scope(database), until, Load.of(inspect)));
      } else {
        recover(runner, planner.beforeAccident(choose(set, client), Load.of(inspect)));
      }
      return ExitCodes.OK;
    }
  }

  private RecoveryScope scope(String typedDatabase) {
    return new RecoveryScope(typedDatabase, schemas, tables);
  }

  private RecoveryChoice choose(UnitSet set, KubernetesClient client) throws InterruptedException {
    if (database != null && accident == null) {
      Optional<String> named = Optional.ofNullable(before != null ? before : restorePoint);
      return new AccidentChooser(
              set, AccidentSearch.runFor(set, scope(database), named, client, progress()))
          .objects(scope(database), named);
    }
    String named = Objects.requireNonNull(accident != null ? accident : restorePoint);
    Optional<String> within = Optional.ofNullable(database);
    return new AccidentChooser(
            set, AccidentSearch.runAround(set, named, within, client, progress()))
        .wholeAccident(named, within);
  }

  private void checkOptions() {
    ParseResult parsed = spec.commandLine().getParseResult();
    for (String option : SELECTING_OPTIONS) {
      // A script's unset variable must not select the whole database, or another time.
      if (spec.findOption(option).stringValues().stream().anyMatch(String::isBlank)) {
        throw new CliException(ExitCodes.USAGE, option + ": the value is empty.");
      }
    }
    List<String> given = SELECTING_OPTIONS.stream().filter(parsed::hasMatchedOption).toList();
    List<String> targets = given.stream().filter(TARGET_OPTIONS::contains).toList();
    if (targets.size() > 1) {
      throw new CliException(
          ExitCodes.USAGE, "use either %s or %s.".formatted(targets.get(0), targets.get(1)));
    }
    if (accident != null && !(schemas.isEmpty() && tables.isEmpty())) {
      throw new CliException(
          ExitCodes.USAGE,
          "--accident chooses the tables and schemas itself. To name them, use --before instead.");
    }
    for (String option : List.of("--schema", "--table", "--before", "--until")) {
      if (database == null && given.contains(option)) {
        throw new CliException(
            ExitCodes.USAGE,
            "%s needs --database or --topic. To list the accidents, omit both.".formatted(option));
      }
    }
    if (inspect && given.isEmpty()) {
      throw new CliException(
          ExitCodes.USAGE, "--inspect needs --accident, --restore-point or --database.");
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
    var lines = new ArrayList<>(AccidentText.list(set, list, planner.window(), planner.style()));
    lines.addAll(RecoveryText.recoveries(planner.recoveries(), planner.style()));
    List<Group> groups = AccidentGroup.of(list.accidents()).stream().map(Group::of).toList();
    print(runner, new Listing(list.accidents(), groups, list.notes(), list.incomplete()), lines);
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
        "Recovery %1$s has started, and continues if this command ends. To cancel it, run: upm recovery %1$s --cancel -n %2$s"
            .formatted(created.getMetadata().getName(), runner.cluster().namespace());
    if (!waiting.waits()) {
      print(runner, created, List.of(started));
      return;
    }
    progress().println(SuggestedCommands.inContext(spec.commandLine(), started));
    Recovery ended =
        runner.await(
            new GrowingPause(),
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
    boolean isDone =
        recovery.ended()
            || (recovery.getStatus() != null
                && recovery.getSpec().holdsLoad()
                && recovery.getStatus().phase() == RecoveryStatus.Phase.INSPECTING);
    return new Poller.Result<>(
        recovery, isDone, isDone ? "" : RecoveryText.progress(recovery, Instant.now()));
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
