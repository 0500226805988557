package io.upm.cli.backup;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesResourceUtil;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStore;
import io.upm.api.UnitSet;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.command.ManifestFile;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.Quantities;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.NamespaceReader;
import io.upm.operations.backup.AccidentChooser;
import io.upm.operations.backup.AccidentSearch;
import io.upm.operations.backup.LogFlush;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.identity.Namesakes;
import io.upm.operations.planner.CreatePlanner;
import io.upm.operations.planner.ObjectWrite;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.RestorePlanner;
import io.upm.operations.planner.RestoreSource;
import io.upm.operations.planner.RestoreTarget;
import io.upm.records.catalog.OmittedRows;
import io.upm.spi.capability.Accident;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code upm restore}. */
@Command(
    name = "restore",
    description = {
      "Creates a UnitSet from the backups in a BackupStore. It picks the newest backup before the"
          + " target, and replays the archived logs from there. Existing data is never overwritten."
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:it failed, or was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      "3:the store or the backup was not found",
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm restore demo-then --from demo --until 2026-11-22T14:03:59Z",
      "  upm restore demo -f demo.yaml"
    })
public final class RestoreCommand implements Callable<Integer> {
  private static final JsonMapper JSON = new JsonMapper();

  @Spec private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final StoreOptions stores = new StoreOptions();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();
  @Mixin final RefusalOverride override = new RefusalOverride();

  // The standard help options are not used, because their --version would silently do nothing.
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help message and exit.")
  @SuppressWarnings("UnusedVariable") // picocli prints the help
  private boolean help;

  @Parameters(paramLabel = "NAME", description = "Name of the new UnitSet.")
  private String name;

  @Option(
      names = "--from",
      paramLabel = "[NAMESPACE/]SET",
      description = "Set that was backed up, as upm backups lists it. Default: NAME.")
  private @Nullable String from;

  @Option(
      names = "--until",
      paramLabel = "TARGET",
      description =
          "A time with its zone, latest (the default), or, with --backup, a log position of the engine.")
  private String until = "";

  @Option(
      names = {"--before", "--restore-point"},
      paramLabel = "TRANSACTION|NAME",
      description =
          "Stops just before a transaction that upm recover lists, or at a restore point. The original set must be running.")
  private String before = "";

  @Option(
      names = "--backup",
      paramLabel = "BACKUP",
      description =
          "Backup to start from, as upm backups lists it, or the name of its Backup object, which may be a snapshot. Without --until, no logs are replayed.")
  private String backup = "";

  @Option(
      names = {"-f", "--filename"},
      paramLabel = "FILE",
      description =
          "Manifest of the UnitSet. Default: a short one, with the backup's engine and version.")
  private @Nullable Path file;

  @Option(
      names = "--units",
      paramLabel = "NUMBER",
      description =
          "Number of units. Default: that of the manifest, of the lost set with this name or of a sharded set, or else 1.")
  private @Nullable Integer units;

  @Option(
      names = "--storage-size",
      converter = Quantities.Size.class,
      paramLabel = "SIZE",
      description =
          "Size of each data volume. Default: that of the manifest or the original set, or else four times the backup and at least 10Gi.")
  private @Nullable String storageSize;

  @Option(
      names = "--continue-backups",
      paramLabel = "true|false",
      arity = "0..1",
      fallbackValue = "true",
      description =
          "Turns on spec.backup of the new set, with the same store. That is the default if it replaces a lost set of the same name, whose schedule and retention it keeps.")
  private @Nullable Boolean continueBackups;

  @Option(
      names = "--copy-declared",
      description =
          "Also creates the original's Databases and DatabaseUsers for the new set. That is the default if it replaces a lost set of the same name, without --filename.")
  private boolean copyDeclared;

  @Option(
      names = "--omit",
      paramLabel = "KIND",
      split = ",",
      description =
          "Restores a copy although it lacks this kind of data: unlogged-rows, memory-rows, invalid-views or invalid-programs.")
  private List<String> omit = List.of();

  @Option(names = "--dry-run", description = "Prints the manifest instead of creating the set.")
  private boolean dryRun;

  @Override
  public Integer call() throws InterruptedException {
    if (!name.matches("[a-z]([-a-z0-9]{0,48}[a-z0-9])?")) {
      throw new CliException(
          ExitCodes.USAGE,
          "NAME: \"%s\" is not allowed: use up to 50 lower-case letters, digits and dashes, starting with a letter. The set that was backed up goes into --from."
              .formatted(name));
    }
    requireValue("--until", until);
    requireValue("--backup", backup);
    requireValue("--before", before);
    if (!before.isEmpty() && !(until + backup).isEmpty()) {
      throw new CliException(
          ExitCodes.USAGE,
          "--before chooses the backup and the target, so omit --until and --backup.");
    }
    if (units != null && units < 1) {
      throw new CliException(ExitCodes.USAGE, "--units: must be 1 or more, but is " + units);
    }
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var runner = new PlanRunner(client, namespace, spec);
      var target = new RestoreTarget(runner.cluster(), name);
      String selector = from == null ? name : from.strip();
      Optional<UnitSet> failed = dryRun ? Optional.empty() : target.requireNoData(selector);
      Optional<Backup> snapshot =
          findObject(runner.cluster(), backup.strip()).filter(one -> one.getSpec().takesSnapshot());
      RestorePlanner planner =
          snapshot.isPresent()
              ? snapshotPlanner(target, snapshot.get())
              : planner(target, selector);
      OperationPlan plan = planner.plan(failed);
      if (dryRun) {
        runner.preview(plan);
        Stream.concat(Stream.of(planner.manifest()), planner.declared().stream())
            .forEach(one -> runner.print(Serialization.asYaml(one).stripTrailing()));
        return ExitCodes.OK;
      }
      runner.present(plan);
      Predicate<ObjectWrite> isDeclared = write -> write.kind().startsWith("Database");
      plan.writes().stream().filter(isDeclared.negate()).forEach(runner::send);
      runner.print("%s UnitSet %s".formatted(failed.isPresent() ? "updated" : "created", name));
      plan.writes().stream()
          .filter(isDeclared)
          .forEach(one -> runner.print(createDeclared(runner, one)));
      if (waiting.waits()) {
        runner.print(new RestoreWait(runner, target).await(waiting.timeout()));
        runner.print(
            "UnitSet %1$s is ready. To connect, run: upm connect %1$s -n %2$s"
                .formatted(name, namespace));
      }
      return ExitCodes.OK;
    }
  }

  /** A script's unset variable must not restore the latest state. */
  private void requireValue(String option, String value) {
    if (value.isBlank() && spec.commandLine().getParseResult().hasMatchedOption(option)) {
      throw new CliException(
          ExitCodes.USAGE,
          option + ": the value is empty. To restore the latest state, omit the option.");
    }
  }

  private RestorePlanner planner(RestoreTarget target, String selector)
      throws InterruptedException {
    KubernetesClient client = target.cluster().client();
    String namespace = target.cluster().namespace();
    Optional<ObjectNode> given = Optional.ofNullable(file).map(RestoreCommand::readUnitSet);
    Optional<UnitSet> named = StoreOptions.liveSet(client, namespace, selector);
    BackupStore store = stores.find(client, namespace, named);
    // Outside of a dry run, a set with the new name is a failed attempt and not the original.
    Optional<UnitSet> original =
        named.filter(set -> dryRun || !set.getMetadata().getName().equals(name));
    PrintWriter err = spec.commandLine().getErr();
    Optional<Accident> accident =
        before.isEmpty() ? Optional.empty() : Optional.of(findAccident(client, original));
    StoredSet source = source(stores.read(client, store, selector, err), store, selector);
    String base =
        findObject(target.cluster(), backup.strip())
            .map(Backup::getStatus)
            .map(BackupStatus::location)
            .orElse(backup);
    var flushed = new HashMap<String, String>();
    if (!dryRun
        && original.isPresent()
        && store.getSpec().asOf() == null
        && source.namespace().equals(namespace)
        && RestoreChoice.needsNewestLogs(source, base, until, Instant.now())
        && new LogFlush(
                client,
                original.get(),
                err,
                failure -> err.println("Warning: " + LogFlush.RESTORE_WARNING + failure))
            .flushTo(store.getMetadata().getName(), source, flushed::putAll)) {
      source = source(stores.read(client, store, selector, err), store, selector);
    }
    RestoreChoice choice =
        accident.isPresent()
            ? RestoreChoice.before(source, accident.get())
            : RestoreChoice.of(source, base, until, Instant.now());
    RestorePlanner.Request request =
        request(
            store.getMetadata().getName(),
            given,
            accident.isPresent()
                ? RestorePlanner.Target.EXACT
                : RestorePlanner.Target.of(backup, until));
    var planner =
        new RestorePlanner(
            target,
            new RestoreSource(
                source, choice, Optional.of(store), original, OmittedRows.from(flushed)),
            request,
            given.isPresent()
                ? Optional.empty()
                : plugins.describe(client, choice.base().type(), /* pluginVersion= */ ""));
    err.printf("restoring %s from %s%n", source.path(), choice.description());
    planner
        .snapshot()
        .ifPresent(one ->
            err.printf(
                "It starts from the snapshot %s of %s instead of downloading that backup.%n",
                one.id(), one.time().truncatedTo(ChronoUnit.SECONDS)));
    source.switchoverNote().ifPresent(err::println);
    Namesakes.of(source)
        .windowOf(choice.base())
        .filter(window ->
            choice.until().equals(RestoreChoice.LATEST) && !window.failing() && !window.unknown())
        .ifPresent(window -> err.println(window.describe()));
    err.flush();
    return planner;
  }

  private RestorePlanner.Request request(
      String store, Optional<ObjectNode> given, RestorePlanner.Target named) {
    return new RestorePlanner.Request(
        store,
        given,
        named,
        Optional.ofNullable(units),
        Optional.ofNullable(storageSize),
        CreatePlanner.Tuning.NONE,
        Optional.ofNullable(continueBackups),
        copyDeclared ? Optional.of(true) : Optional.empty(),
        omit);
  }

  /** A snapshot alone needs no bucket. */
  private RestorePlanner snapshotPlanner(RestoreTarget target, Backup snapshot) {
    if (!until.isEmpty()) {
      throw new CliException(
          ExitCodes.USAGE,
          "--backup: %s is a snapshot, so omit it. With --until, the newest snapshot before that time is used anyway."
              .formatted(backup));
    }
    NamespaceReader cluster = target.cluster();
    String set = CatalogCodec.setOf(snapshot);
    StoredBackup base =
        CatalogCodec.fromObject(snapshot)
            .orElseThrow(() ->
                new CliException(
                    ExitCodes.FAILURE,
                    "Snapshot %s is not complete, has failed or is being deleted."
                        .formatted(backup)));
    Optional<ObjectNode> given = Optional.ofNullable(file).map(RestoreCommand::readUnitSet);
    return new RestorePlanner(
        target,
        RestoreSource.ofSnapshot(
            cluster.namespace(),
            set,
            base,
            cluster.find(UnitSet.class, set).filter(_ -> !set.equals(name))),
        request(/* store= */ "", given, RestorePlanner.Target.EXACT),
        given.isPresent()
            ? Optional.empty()
            : plugins.describe(cluster.client(), base.type(), /* pluginVersion= */ ""));
  }

  private static Optional<Backup> findObject(NamespaceReader cluster, String name) {
    return Optional.of(name)
        .filter(KubernetesResourceUtil::isValidName)
        .flatMap(_ -> NamespaceReader.ifReadable(() -> cluster.find(Backup.class, name)))
        .flatMap(found -> found);
  }

  private Accident findAccident(KubernetesClient client, Optional<UnitSet> original)
      throws InterruptedException {
    UnitSet set =
        original.orElseThrow(() ->
            new CliException(
                ExitCodes.NOT_FOUND,
                "--before: the original set must search its logs, and this namespace doesn't have it. Name it with --from, or choose a time with --until."));
    return new AccidentChooser(
            set,
            AccidentSearch.forTransaction(set, before).run(client, spec.commandLine().getErr()))
        .entry(before);
  }

  /** The restore is already running, so a failure is only reported. */
  private static String createDeclared(PlanRunner runner, ObjectWrite object) {
    try {
      runner.send(object);
      return "created " + object;
    } catch (KubernetesClientException e) {
      return e.getCode() == HttpURLConnection.HTTP_CONFLICT
          ? "kept the existing " + object
          : "Warning: %s was not created: %s"
              .formatted(
                  object, e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage());
    }
  }

  /**
   * Several namespaces may have had a set of that name. The store's own is meant, if it had one.
   */
  private static StoredSet source(List<StoredSet> sets, BackupStore store, String selector) {
    if (sets.isEmpty()) {
      throw BackupsCommand.noBackups(store, selector);
    }
    String own = store.getMetadata().getNamespace() + "/" + selector;
    return sets.stream()
        .filter(set -> sets.size() == 1 || set.path().equals(own))
        .findFirst()
        .orElseThrow(() ->
            new CliException(
                ExitCodes.USAGE,
                "the bucket has backups of several such sets. Choose one with --from: "
                    + sets.stream().map(StoredSet::path).collect(Collectors.joining(", "))));
  }

  private static ObjectNode readUnitSet(Path file) {
    String text = InputFiles.readManifests(file.toString(), ExitCodes.USAGE);
    List<GenericKubernetesResource> sets =
        ManifestFile.read(file.toString(), text).stream()
            .map(ManifestFile.Manifest::object)
            .filter(object -> object.getKind().equals("UnitSet"))
            .toList();
    if (sets.size() != 1 || !(sets.getFirst().get("spec") instanceof Map<?, ?>)) {
      throw new CliException(
          ExitCodes.USAGE,
          "--filename: %s must have exactly one UnitSet, with a spec".formatted(file));
    }
    return JSON.valueToTree(sets.getFirst());
  }
}
