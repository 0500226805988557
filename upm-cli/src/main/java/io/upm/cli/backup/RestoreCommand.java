package io.upm.cli.backup;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.BackupStore;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.command.ManifestFile;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Quantities;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.BackupText;
import io.upm.spi.action.BackupDescriptor;
import io.upm.view.backup.LogFlush;
import io.upm.view.backup.RestoreChoice;
import io.upm.view.backup.SetDefinition;
import io.upm.view.backup.StoredSet;
import io.upm.view.planner.RestorePlanner;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.reader.UnicodeReader;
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
      names = "--backup",
      paramLabel = "BACKUP",
      description =
          "Backup to start from, as upm backups lists it. Without --until, no logs are replayed.")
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
      description = "Turns on spec.backup of the new set, with the same store.")
  private boolean continueBackups;

  @Option(
      names = "--copy-declared",
      description =
          "Also creates the original's Databases and DatabaseUsers for the new set. That is the default if it replaces a lost set of the same name, without --filename.")
  private boolean copyDeclared;

  @Option(names = "--dry-run", description = "Prints the manifest instead of creating the set.")
  private boolean dryRun;

  /** The manifests of the new UnitSet, and of its Databases and DatabaseUsers. */
  private record Plan(ObjectNode set, List<ObjectNode> declared) {}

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
    if (units != null && units < 1) {
      throw new CliException(ExitCodes.USAGE, "--units: must be 1 or more, but is " + units);
    }
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      Optional<UnitSet> failed = dryRun ? Optional.empty() : requireNoData(client, namespace);
      Plan plan = plan(client, namespace);
      ObjectNode manifest = plan.set();
      PrintWriter out = spec.commandLine().getOut();
      if (dryRun) {
        out.print(Serialization.asYaml(manifest));
        plan.declared().forEach(one -> out.print(Serialization.asYaml(one)));
        out.flush();
        return ExitCodes.OK;
      }
      UnitSet set =
          failed.isPresent() ? retry(client, failed.get(), manifest) : create(client, manifest);
      out.printf("%s UnitSet %s%n", failed.isPresent() ? "updated" : "created", name);
      plan.declared().forEach(one -> out.println(createDeclared(client, one)));
      out.flush();
      if (waiting.waits()) {
        out.println(
            new RestoreWait(client, set, spec.commandLine().getErr()).await(waiting.timeout()));
        out.printf(
            "UnitSet %1$s is ready. To connect, run: upm connect %1$s -n %2$s%n", name, namespace);
      }
      if (set.getSpec().backup() == null) {
        out.printf(
            "It is not backed up. To change that, run: kubectl patch unitset %s -n %s --type merge -p '{\"spec\":{\"backup\":{\"store\":%s}}}'%n",
            name, namespace, manifest.at("/spec/restoreFrom/store"));
      }
      out.flush();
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

  /**
   * A unit with data would ignore the backup and start as it is, which looks like a restore.
   *
   * @return the set of that name if its restore has failed
   */
  private Optional<UnitSet> requireNoData(KubernetesClient client, String namespace) {
    String otherName =
        "upm restore %s-restored --from %s -n %s"
            .formatted(name, from == null ? name : from, namespace);
    Optional<UnitSet> existing = StoreOptions.liveSet(client, namespace, name);
    if (existing.isPresent()) {
      if (existing.get().isMarkedForDeletion()
          || hasReadyUnits(existing.get())
          || new RestoreWait(client, existing.get(), spec.commandLine().getErr())
              .failedCall()
              .isEmpty()) {
        throw new CliException(
            ExitCodes.FAILURE,
            "UnitSet %s already exists, and a restore never overwrites data. Use another name: %s"
                .formatted(name, otherName));
      }
      return existing;
    }
    if (!client
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .withLabel(Names.LABEL_SET, name)
        .list()
        .getItems()
        .isEmpty()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "the PVCs of a deleted UnitSet %s still exist, and a new set would start with their data. Delete them, or use another name: %s"
              .formatted(name, otherName));
    }
    return Optional.empty();
  }

  private static boolean hasReadyUnits(UnitSet set) {
    return set.getStatus() != null && set.getStatus().readyUnits() > 0;
  }

  private Plan plan(KubernetesClient client, String namespace) throws InterruptedException {
    Optional<ObjectNode> given = Optional.ofNullable(file).map(RestoreCommand::readUnitSet);
    String selector = from == null ? name : from.strip();
    Optional<UnitSet> original = StoreOptions.liveSet(client, namespace, selector);
    BackupStore store = stores.find(client, namespace, original);
    PrintWriter err = spec.commandLine().getErr();
    StoredSet source = source(stores.read(client, store, selector, err), store, selector);
    if (!dryRun
        && original.isPresent()
        && source.namespace().equals(namespace)
        && RestoreChoice.needsNewestLogs(source, backup, until, Instant.now())
        && new LogFlush(client, original.get(), err, warning -> err.println("Warning: " + warning))
            .flushTo(store.getMetadata().getName(), source)) {
      source = source(stores.read(client, store, selector, err), store, selector);
    }
    RestoreChoice choice = RestoreChoice.of(source, backup, until, Instant.now());
    err.printf("restoring %s from %s%n", source.path(), choice.description());
    if (backup.isBlank()) {
      BackupText.previousGeneration(source, choice.base()).ifPresent(err::println);
    }
    choice.warnings(source).forEach(err::println);
    err.flush();

    ObjectNode metadata =
        given.map(set -> set.withObjectProperty("metadata")).orElseGet(JSON::createObjectNode);
    metadata.retain("labels", "annotations").put("name", name).put("namespace", namespace);
    boolean isLocal = source.namespace().equals(namespace);
    Optional<UnitSet> live =
        original.filter(set -> isLocal && !set.getMetadata().getName().equals(name));
    Optional<SetDefinition> stored =
        live.isPresent()
            ? Optional.empty()
            : SetDefinition.parse(choice.base().position().get(BackupDescriptor.DEFINITION));
    var planner =
        new RestorePlanner(
            source,
            choice,
            stored.or(() ->
                copyDeclared
                    ? live.map(set -> SetDefinition.read(client, set))
                    : original.map(set -> SetDefinition.of(set, List.of()))));
    ObjectNode fields =
        given
            .map(set -> set.withObjectProperty("spec"))
            .orElseGet(() ->
                planner.inheritedFields(
                    name, plugins.describe(client, choice.base().type(), /* pluginVersion= */ "")));
    planner
        .definition()
        .filter(_ -> given.isEmpty())
        .flatMap(SetDefinition::omissions)
        .ifPresent(warning -> err.println("Warning: " + warning));
    var request =
        new RestorePlanner.Request(
            metadata,
            store.getMetadata().getName(),
            Optional.ofNullable(units),
            Optional.ofNullable(storageSize),
            continueBackups);
    return new Plan(
        planner.plan(request, fields),
        copyDeclared || (given.isEmpty() && planner.replacesLostSet(name))
            ? planner.declared(namespace, name)
            : List.of());
  }

  /** The restore is already running, so a failure is only reported. */
  private static String createDeclared(KubernetesClient client, ObjectNode manifest) {
    String object = manifest.path("kind").asText() + " " + manifest.at("/metadata/name").asText();
    try {
      client.resource(JSON.convertValue(manifest, GenericKubernetesResource.class)).create();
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
    String text;
    try (InputStream stream = Files.newInputStream(file)) {
      text = new UnicodeReader(stream).readAllAsString();
    } catch (IOException e) {
      throw new CliException(ExitCodes.USAGE, "--filename: %s can't be read".formatted(file));
    }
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

  private static UnitSet create(KubernetesClient client, ObjectNode manifest) {
    GenericKubernetesResource created =
        client
            .resource(JSON.convertValue(manifest, GenericKubernetesResource.class))
            .fieldValidation(FieldValidateable.Validation.STRICT)
            .create();
    return client.getKubernetesSerialization().convertValue(created, UnitSet.class);
  }

  /**
   * Changes the source, the version and what the options name. A unit restores again when its
   * failed call is gone.
   */
  private UnitSet retry(KubernetesClient client, UnitSet failed, ObjectNode manifest) {
    var paths = new ArrayList<>(List.of("/spec/restoreFrom", "/spec/version"));
    if (units != null) {
      paths.add("/spec/units");
    }
    if (storageSize != null) {
      paths.add("/spec/storageSize");
    }
    if (continueBackups) {
      paths.add("/spec/backup");
    }
    ArrayNode patch = JSON.createArrayNode();
    for (String path : paths) {
      patch.addObject().put("op", "add").put("path", path).set("value", manifest.at(path));
    }
    UnitSet set = client.resource(failed).patch(PatchContext.of(PatchType.JSON), patch.toString());
    new RestoreWait(client, set, spec.commandLine().getErr())
        .failedCall()
        .ifPresent(call -> client.resource(call).delete());
    return set;
  }
}
