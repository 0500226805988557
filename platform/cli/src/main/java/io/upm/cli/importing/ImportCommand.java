package io.upm.cli.importing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.cli.command.ClusterEngines;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.EngineCapabilities;
import io.upm.operations.operation.TargetReader;
import io.upm.spi.capability.Capability.Kind;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm import}. */
@Command(
    name = "import",
    description = {
      "Imports a running server or a snapshot file into a UnitSet. With --from it lists what won't be imported, copies the data, and follows the source's changes."
          + " Without options it shows the progress and the lag. The source accepts writes until --cutover."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:it failed, would be unsafe, or was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm import demo --from admin@db.example.com/shop",
      "  upm import demo",
      "  upm import demo --cutover"
    })
public final class ImportCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();

  @Parameters(paramLabel = "UNITSET", description = "UnitSet to import into.")
  private String name;

  @Option(
      names = "--from",
      paramLabel = "ADDRESS",
      description =
          "Starts an import from [USER@]HOST[:PORT][/DATABASE]. A URL without a password works too.")
  private @Nullable String from;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "Uploads, checks and loads a snapshot, such as dump.rdb. It needs no cutover.")
  private @Nullable Path file;

  @Option(
      names = "--into",
      paramLabel = "DATABASE",
      description = "Name of the database in the UnitSet. Default: its name on the source.")
  private String into = "";

  @Option(
      names = "--password-stdin",
      description =
          "Reads the source's password from standard input instead of asking for it. Without --from, it replaces the saved password.")
  private boolean passwordFromStdin;

  @Option(names = "--no-password", description = "With --from: the source has no password.")
  private boolean noPassword;

  @Option(
      names = "--tls",
      paramLabel = "MODE",
      description =
          "verify, require or disable. Default: verify, unless the URL's scheme means no TLS.")
  private String tls = "";

  @Option(
      names = "--ca-file",
      paramLabel = "FILE",
      description = "CA of the source's certificate, in PEM. Default: the public CAs.")
  private @Nullable Path caFile;

  @Option(
      names = "--check",
      description = "Only lists what prevents the import, and what won't be imported.")
  private boolean check;

  @Option(
      names = "--trust-owners",
      description =
          "Starts even if code of the source's users would run with an administrator's privileges.")
  private boolean trustOwners;

  @Option(
      names = "--omit",
      paramLabel = "KIND",
      split = ",",
      description =
          "Lets the import leave out this kind of data, such as large-objects. The refusal names the kind. It works with --from, --compare and --cutover.")
  private List<String> omit = List.of();

  @Option(
      names = {"-y", "--yes"},
      description = "Starts without asking for confirmation.")
  private boolean yes;

  @Option(names = "--compare", description = "Compares all imported data with the source.")
  private boolean compare;

  @Option(
      names = "--cutover",
      description =
          "Compares the data, makes the source read-only, and opens the imported data for writes.")
  private boolean cutover;

  @Option(
      names = "--abort",
      description = "Drops the imported data, and removes the import's objects from the source.")
  private boolean abort;

  @Option(names = "--target-only", description = "With --abort: doesn't contact the source.")
  private boolean targetOnly;

  @Option(
      names = "--max-pause",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "How long a step may hold up writes on the source before it gives up. Default: 5s.")
  private Duration maxPause = Duration.ofSeconds(5);

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "How long to wait. Default: 24h. The import continues after a timeout.")
  private Duration timeout = Duration.ofHours(24);

  @Override
  public Integer call() throws InterruptedException {
    validateOptions();
    Optional<SourceAddress> address = Optional.ofNullable(from).map(SourceAddress::parse);
    long fileBytes = file == null ? 0 : FileImport.sizeOf(file);
    try (KubernetesClient client = connection.open()) {
      UnitSet set =
          new TargetReader(client, connection.namespace(client))
              .find("unitset/" + name.replaceFirst("^unitsets?/", ""))
              .set()
              .orElseThrow();
      ObjectNode options =
          JsonNodeFactory.instance
              .objectNode()
              .put("maxPauseSeconds", maxPause.toSeconds())
              .put("targetOnly", targetOnly);
      var calls = new ImportCalls(client, set, spec.commandLine().getErr(), timeout);
      var workflow = new ImportWorkflow(client, set, calls, options, spec.commandLine().getOut());
      if (file != null) {
        requireNoImport(workflow);
        return new FileImport(workflow, newId(), file, fileBytes).run(this::shouldStart);
      }
      return address.isPresent() ? begin(workflow, address.get()) : proceed(workflow);
    }
  }

  private void validateOptions() {
    tls = tls.strip().toLowerCase(Locale.ROOT);
    require(
        Stream.of(from != null, file != null, compare, cutover, abort)
                .filter(given -> given)
                .count()
            <= 1,
        "use only one of --from, --file, --compare, --cutover and --abort");
    require(
        from != null || !(noPassword || caFile != null || !tls.isEmpty() || !into.isEmpty()),
        "--into, --no-password, --tls and --ca-file need --from");
    require(from != null || file != null || !check, "--check needs --from or --file");
    require(
        !passwordFromStdin || (!noPassword && file == null),
        "--password-stdin can't be used with --no-password or --file");
    require(from != null || !trustOwners, "--trust-owners needs --from");
    require(abort || !targetOnly, "--target-only needs --abort");
    require(
        tls.matches("|verify|require|disable"),
        "--tls: \"%s\" is not one of verify, require and disable".formatted(tls));
    require(caFile == null || tls.matches("|verify"), "--ca-file needs --tls verify");
    require(
        omit.isEmpty() || from != null || compare || cutover,
        "--omit needs --from, --compare or --cutover");
    require(
        !maxPause.isZero() && maxPause.toSeconds() <= 3600,
        "--max-pause: %d s is not from 1s to 1h".formatted(maxPause.toSeconds()));
  }

  private static String newId() {
    return UUID.randomUUID().toString().substring(0, 8);
  }

  private void requireNoImport(ImportWorkflow workflow) {
    if (!check && workflow.findSecret().isPresent()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "UnitSet %s already has an import. To see its state, run: %s"
              .formatted(name, workflow.calls().command("")));
    }
  }

  /** A user who can't read the Engine objects gets the plugin's own refusal later. */
  private void requireCapability(KubernetesClient client, UnitSetSpec set) {
    ClusterEngines.find(ClusterEngines.list(client, spec), set.type(), set.pluginVersion())
        .map(engine -> new EngineCapabilities(engine.spec()))
        .filter(capabilities -> !capabilities.of(set).contains(Kind.IMPORT))
        .map(capabilities -> capabilities.modesWith(Kind.IMPORT))
        .ifPresent(modes -> {
          throw modes.isEmpty()
              ? ImportCalls.unsupported(set.type(), "another server")
              : new CliException(
                  ExitCodes.FAILURE,
                  "UnitSet %s can't be the target of an import. Use a UnitSet in one of these modes: %s"
                      .formatted(name, String.join(", ", modes)));
        });
  }

  private int begin(ImportWorkflow workflow, SourceAddress address) throws InterruptedException {
    requireNoImport(workflow);
    requireCapability(workflow.client(), workflow.set().effectiveSpec());
    Map<String, String> source =
        Map.ofEntries(
            Map.entry(ImportSecret.ID, newId()),
            Map.entry("scheme", address.scheme()),
            Map.entry("host", address.host()),
            Map.entry("port", address.port()),
            Map.entry("user", address.user()),
            Map.entry("database", address.database()),
            Map.entry("targetDatabase", into),
            Map.entry("tls", tls),
            Map.entry(ImportSecret.VERIFIES_BY_DEFAULT, "true"),
            Map.entry(ImportSecret.TRUST_OWNERS, trustOwners ? "true" : ""),
            Map.entry(ImportSecret.OMIT, String.join(",", omit)),
            Map.entry(ImportSecret.CA, readCa()),
            Map.entry(ImportSecret.PASSWORD, noPassword ? "" : readPassword()));
    if (!workflow.check(source)) {
      return ExitCodes.FAILURE;
    }
    return shouldStart() ? workflow.start(source) : ExitCodes.OK;
  }

  /**
   * Returns false for {@code --check}.
   *
   * @throws CliException if the user doesn't confirm
   */
  private boolean shouldStart() {
    if (check) {
      return false;
    }
    spec.commandLine().getOut().println();
    spec.commandLine().getOut().flush();
    if (!yes
        && !terminal()
            .map(console -> console.readLine("Start the import? [y/N] "))
            .orElse("")
            .strip()
            .matches("(?i)y|yes")) {
      throw new CliException(
          ExitCodes.FAILURE,
          "the import was not started. To start it without a question, add --yes");
    }
    return true;
  }

  private int proceed(ImportWorkflow workflow) throws InterruptedException {
    Secret secret =
        workflow
            .findSecret()
            .filter(found -> found.getData().containsKey(ImportSecret.ID))
            .orElseThrow(() ->
                new CliException(
                    ExitCodes.NOT_FOUND,
                    "UnitSet %s has no import. To start one, run: %s"
                        .formatted(name, workflow.calls().command("--from USER@HOST/DATABASE"))));
    if (passwordFromStdin) {
      secret.getData().put(ImportSecret.PASSWORD, ImportSecret.encode(readPassword()));
      workflow.client().resource(secret).update();
    }
    if (!omit.isEmpty()) {
      // This is not saved, so that a misspelled kind doesn't break the later commands.
      String saved = ImportSecret.value(secret, ImportSecret.OMIT);
      String all = (saved.isEmpty() ? "" : saved + ",") + String.join(",", omit);
      secret.getData().put(ImportSecret.OMIT, ImportSecret.encode(all));
    }
    if (compare) {
      workflow.compare(secret);
    } else if (cutover) {
      workflow.cutOver(secret);
    } else if (abort) {
      workflow.abort(secret);
    } else {
      return workflow.follow(secret);
    }
    return ExitCodes.OK;
  }

  private String readPassword() {
    String password;
    try {
      password =
          passwordFromStdin
              ? new String(System.in.readAllBytes(), StandardCharsets.UTF_8)
                  .replaceFirst("\\R\\z", "")
              : terminal()
                  .map(console -> console.readPassword("Password on the source: "))
                  .map(String::new)
                  .orElse("");
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.USAGE, "--password-stdin: standard input can't be read: " + e.getMessage());
    }
    require(
        !password.isEmpty(),
        "the source's password is missing. Type it in a terminal, pipe it in with --password-stdin, or add --no-password");
    return password;
  }

  private String readCa() {
    try {
      String ca = caFile == null ? "" : Files.readString(caFile);
      require(caFile == null || !ca.isEmpty(), "--ca-file: %s is empty".formatted(caFile));
      return ca;
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.USAGE,
          "--ca-file: %s doesn't exist, or is not a readable PEM file".formatted(caFile));
    }
  }

  private static Optional<Console> terminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new CliException(ExitCodes.USAGE, message);
    }
  }
}
