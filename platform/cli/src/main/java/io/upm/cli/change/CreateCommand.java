package io.upm.cli.change;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.EngineSpec;
import io.upm.api.ProxySpec;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.ConnectText;
import io.upm.operations.InstalledKinds;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.operation.SetChangeProgress;
import io.upm.operations.planner.CreatePlanner;
import io.upm.operations.planner.KnownEngine;
import io.upm.operations.planner.ObjectWrite;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.status.StatusAssembly;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code upm create}. */
@Command(
    name = "create",
    description = {
      "Creates a database with generated passwords, waits until it is ready, and says how to connect. With a proxy's engine, it creates the database behind it too, or adds the proxy to the one that --for names."
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the name is taken, the spec was refused, or it was not ready within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm create my-engine demo",
      "  upm create my-engine demo --units 3 --storage-size 50Gi --database shop",
      "  upm create my-engine demo --dry-run -o yaml > demo.yaml",
      "  upm create my-proxy --for demo"
    })
public final class CreateCommand implements Callable<Integer> {
  /** The output formats. */
  enum Format {
    YAML,
    JSON
  }

  /** A proxy passes on only declared users, so its new database gets one. */
  private static final String DATABASE_BEHIND_PROXY = "app";

  @Spec private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();
  @Mixin private final SetOptions options = new SetOptions();

  // The standard help options are not used, because --version is the engine's here.
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help message and exit.")
  @SuppressWarnings("UnusedVariable") // picocli prints the help
  private boolean help;

  @Parameters(
      index = "0",
      paramLabel = "ENGINE",
      description = "The engine, as in spec.type. upm plugin list lists them.")
  private String engine;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of the UnitSet. Its proxy is named NAME-proxy. Not needed with --for.")
  private @Nullable String name;

  @Option(
      names = "--database",
      paramLabel = "DATABASE",
      description = "Also creates this database with an owner, who gets a connection Secret.")
  private @Nullable String database;

  @Option(
      names = "--owner",
      paramLabel = "USER",
      description = "User name of the owner. Default: the name of the database.")
  private @Nullable String owner;

  @Option(names = "--proxy", description = "Puts the engine's proxy in front of it.")
  private boolean proxy;

  @Option(
      names = "--disposable",
      description =
          "Declares that losing the data is acceptable, so that missing backups cause no warning or alert.")
  private boolean disposable;

  @Option(
      names = "--reuse-declarations",
      description =
          "Gives a new, empty database the Databases and DatabaseUsers that exist for its name, with their passwords.")
  private boolean reuseDeclarations;

  @Option(
      names = "--for",
      paramLabel = "UNITSET",
      description =
          "The existing database that gets the proxy. The other options then describe the proxy.")
  private @Nullable String existing;

  @Option(
      names = "--dry-run",
      description =
          "Prints the manifests, and creates nothing. Needs no cluster if the plugin is on this machine.")
  private boolean dryRun;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "Format of --dry-run: yaml (default) or json.")
  private @Nullable Format output;

  @Override
  public Integer call() throws InterruptedException {
    if (output != null && !dryRun) {
      throw usage("--output needs --dry-run");
    }
    String type = engine.strip().toLowerCase(Locale.ROOT);
    Optional<KnownEngine> facts = factsOf(type);
    return existing == null ? createDatabase(type, facts) : addProxy(type, facts, existing);
  }

  private Optional<KnownEngine> factsOf(String type) {
    if (dryRun) {
      return Optional.of(
          plugins.describeLocalFirst(connection, type).orElseThrow(() -> plugins.notFound(type)));
    }
    try (KubernetesClient client = connection.open()) {
      return plugins.describe(client, type, /* pluginVersion= */ "");
    }
  }

  private int createDatabase(String type, Optional<KnownEngine> facts) throws InterruptedException {
    String setName = Manifest.requireValidName(name);
    Optional<String> backend = facts.map(known -> known.spec().proxyFor());
    String databaseType = backend.orElse(type);
    Optional<KnownEngine> databaseFacts = backend.map(this::factsOf).orElse(facts);
    ObjectNode setSpec = options.databaseSpec(databaseType, databaseFacts);
    if (disposable) {
      setSpec.put("disposable", true);
    }
    if (backend.isPresent()) {
      setSpec.putObject("proxy").put("type", type);
    } else if (proxy) {
      setSpec.putObject("proxy");
    }
    Optional<String> databaseName =
        Optional.ofNullable(database)
            .map(String::strip)
            .or(() -> backend.map(_ -> DATABASE_BEHIND_PROXY));
    if (owner != null && databaseName.isEmpty()) {
      throw usage("--owner needs --database");
    }
    if (databaseName.isPresent()
        && databaseFacts.isPresent()
        && databaseFacts
            .map(known -> known.spec().databases())
            .filter(EngineSpec.Provisioning::owner)
            .isEmpty()) {
      throw usage(
          "--database: %s has no databases with owners. Omit the option".formatted(databaseType));
    }
    Optional<String> ownerName =
        databaseName.map(one -> Objects.requireNonNullElse(owner, one).strip());
    databaseFacts.ifPresent(known -> {
      databaseName.ifPresent(one -> CreatePlanner.requireDatabaseName(one, known));
      ownerName.ifPresent(user -> CreatePlanner.requireOwnerName(user, setSpec, known));
    });
    Manifest set = Manifest.unitSet(setName, setSpec);
    Optional<Manifest> declared =
        databaseName.map(one -> Manifest.database(setName, one, ownerName.orElseThrow()));
    if (dryRun) {
      return printManifests(Stream.concat(Stream.of(set), declared.stream()).toList());
    }
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var change = new SetChange(client, namespace, spec.commandLine(), waiting);
      create(client, change, set, declared);
      if (waiting.waits()) {
        printResult(
            change,
            change.awaitWithProxy(
                setName,
                snapshot ->
                    declared
                        .map(one -> SetChangeProgress.isProvisioned(snapshot, one.name()))
                        .orElse(true)),
            ownerName);
      }
      return ExitCodes.OK;
    }
  }

  /** Checks the database first, so that a mistake in it leaves no UnitSet behind. */
  private void create(
      KubernetesClient client, SetChange change, Manifest set, Optional<Manifest> declared) {
    String namespace = connection.namespace(client);
    if (!new InstalledKinds(client).installed()) {
      throw new CliException(
          ExitCodes.NOT_FOUND, "UPM is not installed in this cluster: its CRDs are missing");
    }
    if (set.in(client, namespace).get() != null) {
      throw new CliException(
          ExitCodes.FAILURE,
          "UnitSet %1$s exists already. Choose another name, or see it with: upm status %1$s -n %2$s"
              .formatted(set.name(), namespace));
    }
    PlanRunner runner = change.runner();
    OperationPlan plan =
        CreatePlanner.plan(
            runner.cluster(),
            set.tree(Optional.of(namespace)),
            declared.map(one -> one.tree(Optional.of(namespace))),
            reuseDeclarations ? CreatePlanner.Leftovers.REUSE : CreatePlanner.Leftovers.REFUSE);
    runner.present(plan);
    Optional<ObjectWrite> missing = plan.writes().stream().skip(1).findFirst();
    try {
      missing.flatMap(_ -> declared).ifPresent(one -> one.in(client, namespace).dryRun().create());
      runner.send(plan.writes().getFirst());
    } catch (KubernetesClientException e) {
      SetChange.requireAdmitted(e);
      throw e;
    }
    missing.ifPresent(one -> createDatabaseObject(runner, set, one));
    change.print("creating UnitSet %s in namespace %s".formatted(set.name(), namespace));
  }

  /** The engine's own checks of a database need its UnitSet, so the dry run has skipped them. */
  private static void createDatabaseObject(PlanRunner runner, Manifest set, ObjectWrite database) {
    try {
      runner.send(database);
    } catch (KubernetesClientException e) {
      throw new CliException(
          ExitCodes.FAILURE,
          "UnitSet %1$s was created, but its database was refused: %2$s. To start again, run: upm delete %1$s -n %3$s"
              .formatted(
                  set.name(),
                  e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage(),
                  database.namespace()));
    }
  }

  private int addProxy(String type, Optional<KnownEngine> facts, String setName)
      throws InterruptedException {
    if (facts.filter(known -> known.spec().proxyFor() == null).isPresent()) {
      throw usage("--for: %s is not a proxy".formatted(type));
    }
    if (name != null && !name.equals(setName) && !name.equals(setName + ProxySpec.SUFFIX)) {
      throw usage(
          "the proxy of %1$s is always named %1$s%2$s, so omit \"%3$s\""
              .formatted(setName, ProxySpec.SUFFIX, name));
    }
    if (database != null || owner != null) {
      throw usage("--for adds only a proxy, so it takes no --database or --owner");
    }
    if (reuseDeclarations) {
      throw usage("--for adds only a proxy, which has no declarations. Omit --reuse-declarations");
    }
    if (disposable) {
      throw usage("--for adds only a proxy, which has no data. Omit --disposable");
    }
    ObjectNode proxySpec = options.proxySpec(type, facts);
    if (dryRun) {
      ObjectNode patch = JsonNodeFactory.instance.objectNode();
      patch.set("proxy", proxySpec);
      PrintWriter err = spec.commandLine().getErr();
      err.printf(
          "This is only a patch. Apply it with: kubectl patch unitset %s --type merge --patch-file FILE%n",
          setName);
      err.flush();
      return printManifests(List.of(Manifest.unitSet(setName, patch)));
    }
    try (KubernetesClient client = connection.open()) {
      var change = new SetChange(client, connection.namespace(client), spec.commandLine(), waiting);
      if (change.read(setName).getSpec().proxy() != null) {
        throw new CliException(
            ExitCodes.FAILURE,
            "%1$s has a proxy already. To change it, use upm set or upm scale with %1$s%2$s"
                .formatted(setName, ProxySpec.SUFFIX));
      }
      change.patch(setName, edit -> edit.proxy(proxySpec));
      change.print(
          "creating UnitSet %1$s%2$s in front of %1$s".formatted(setName, ProxySpec.SUFFIX));
      if (waiting.waits()) {
        List<Snapshot> ready = change.awaitWithProxy(setName, _ -> true);
        printResult(
            change,
            ready,
            ready.getFirst().related().users().stream()
                .findFirst()
                .map(user -> user.getMetadata().getName()));
      }
      return ExitCodes.OK;
    }
  }

  private static void printResult(SetChange change, List<Snapshot> ready, Optional<String> user) {
    ready.forEach(change::printResult);
    change.print("");
    StatusView view = StatusAssembly.assemble(ready.getFirst());
    ConnectText.afterCreation(
            ready.size() > 1 ? view.withProxy(StatusAssembly.assemble(ready.getLast())) : view,
            user)
        .forEach(change::print);
  }

  private int printManifests(List<Manifest> manifests) {
    Optional<String> namespace = connection.namedNamespace();
    PrintWriter out = spec.commandLine().getOut();
    out.print(
        manifests.stream()
            .map(one ->
                output == Format.JSON
                    ? StatusCommand.json(one.tree(namespace))
                    : one.yaml(namespace))
            .collect(Collectors.joining(output == Format.JSON ? "" : "---\n")));
    out.flush();
    return ExitCodes.OK;
  }

  private static CliException usage(String message) {
    return new CliException(ExitCodes.USAGE, message);
  }
}
