package io.upm.cli.selftest;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.EngineSpec;
import io.upm.cli.backup.StoreOptions;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.SelfTestReport;
import io.upm.cli.text.SelfTestReport.EngineResult;
import io.upm.cli.text.SelfTestReport.StepResult;
import io.upm.cli.text.SelfTestText;
import io.upm.cli.text.Style;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code upm selftest}. */
@Command(
    name = "selftest",
    description = {
      "Checks UPM with your images, storage class and bucket. In a temporary namespace, it creates a database of each engine, writes, fails over, backs up, restores and compares. Then it cleans up."
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      "0:all steps that could run have passed",
      "1:a step or the cleanup failed, the bucket can't be read, or nothing was tested",
      ExitCodes.HELP_USAGE,
      "3:an engine, the storage class, the store or a Secret was not found",
      ExitCodes.HELP_NO_CLUSTER,
      "130:interrupted with Ctrl-C"
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm selftest --store s3 --storage-class fast",
      "  upm selftest my-engine --version 1.2.3 --image example.com/my-engine:1.2.3",
      "  upm selftest --version my-engine=1.2.3 -o json"
    })
public final class SelfTestCommand implements Callable<Integer> {
  /** The output formats. */
  enum Format {
    TEXT,
    JSON
  }

  @Spec private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();
  @Mixin private final SelfTestSetOptions sets = new SelfTestSetOptions();

  @Parameters(
      paramLabel = "ENGINE",
      description = "The engines to test. Default: all of the cluster that have a self-test.")
  private List<String> engineNames = List.of();

  @Option(
      names = "--store",
      paramLabel = "NAME",
      description = "BackupStore in --namespace. Without it, backup and restore are skipped.")
  private @Nullable String store;

  @Option(names = "--endpoint", paramLabel = "URL", description = StoreOptions.ENDPOINT_DESCRIPTION)
  private @Nullable String endpoint;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "How long each step may take, such as 90s. Default: 10m.")
  private Duration timeout = Duration.ofMinutes(10);

  @Option(names = "--keep", description = "Keeps the namespace, its databases and their backups.")
  private boolean keep;

  @Option(
      names = "--cleanup",
      paramLabel = "NAMESPACE",
      description = "Only deletes what an earlier self-test has left. Its backups need --store.")
  private @Nullable String earlierRun;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "text (default) or json.")
  private Format output = Format.TEXT;

  // The standard help options are not used, because --version is the engine's here.
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help message and exit.")
  @SuppressWarnings("UnusedVariable") // picocli prints the help
  private boolean help;

  @Override
  public Integer call() {
    checkOptions();
    String namespace =
        earlierRun == null
            ? SelfTestNamespace.randomName()
            : SelfTestNamespace.requireOwnName(earlierRun.strip());
    var steps = new SelfTestSteps(timeout, spec.commandLine().getErr());
    var commands = new NestedCommands(spec.commandLine().getParseResult(), namespace, steps);
    steps.print("checking the cluster");
    try (KubernetesClient client = connection.open();
        var run = new SelfTestRun(client, commands, openBucket(client))) {
      if (earlierRun == null) {
        plugins.useCluster(client, /* pluginVersion= */ "");
        return testAll(
            new SelfTestPreflight(client, connection.namespace(client), plugins), run, commands);
      }
      StepResult cleanup = run.cleanUpEarlierRun();
      print(cleanup, List.of(cleanup.message()));
      return cleanup.failed() ? ExitCodes.FAILURE : ExitCodes.OK;
    }
  }

  private void checkOptions() {
    if (endpoint != null && store == null) {
      throw new CliException(ExitCodes.USAGE, "--endpoint needs --store");
    }
    if (earlierRun != null && (keep || !engineNames.isEmpty())) {
      throw new CliException(
          ExitCodes.USAGE, "--cleanup tests nothing, so it takes no ENGINE or --keep");
    }
  }

  private Optional<SelfTestRun.Bucket> openBucket(KubernetesClient client) {
    return Optional.ofNullable(store)
        .map(name ->
            StoreOptions.find(client, connection.namespace(client), name.strip(), Optional.empty()))
        .map(found -> new SelfTestRun.Bucket(found, StoreOptions.open(client, found, endpoint)));
  }

  private int testAll(SelfTestPreflight preflight, SelfTestRun run, NestedCommands commands) {
    sets.storageClass().ifPresent(preflight::requireStorageClass);
    List<EngineSpec> engines = preflight.engines(engineNames);
    List<String> types = engines.stream().map(EngineSpec::type).toList();
    var optionsByEngine = new LinkedHashMap<EngineSpec, List<String>>();
    engines.forEach(
        engine -> optionsByEngine.put(engine, sets.createOptions(engine.type(), types)));
    SelfTestSteps steps = commands.steps();
    try (var _ = new InterruptGuard(steps)) {
      run.begin(preflight, sets.pullSecrets());
      var results = new ArrayList<EngineResult>();
      StepResult cleanup;
      try {
        optionsByEngine.forEach((engine, options) ->
            results.add(
                steps.isInterrupted()
                    ? EngineSelfTest.skipped(engine.type(), SelfTestSteps.INTERRUPTED)
                    : test(run, engine, options)));
      } finally {
        cleanup = keep ? run.keep() : run.cleanUp();
      }
      var report =
          new SelfTestReport(commands.namespace(), results, cleanup, steps.isInterrupted());
      print(report, SelfTestText.lines(report, Style.detect()));
      if (!report.passed() && !keep && !steps.isInterrupted()) {
        steps.print("To inspect a database after a failure, run the test again with --keep.");
      }
      return report.passed() ? ExitCodes.OK : ExitCodes.FAILURE;
    }
  }

  private EngineResult test(SelfTestRun run, EngineSpec engine, List<String> options) {
    Optional<String> reasonToKeep =
        keep ? Optional.of("The option --keep is set.") : Optional.empty();
    return plugins
        .ask(
            engine.type(),
            plugin -> run.test(engine, plugin, options, sets.pullSecrets(), reasonToKeep))
        .orElseGet(() ->
            EngineSelfTest.skipped(
                engine.type(),
                "Its plugin is not on this machine. Set --plugins to a directory with its zip, or run: upm plugin pull "
                    + engine.plugin().id()));
  }

  private void print(Object result, List<String> text) {
    PrintWriter out = spec.commandLine().getOut();
    if (output == Format.JSON) {
      out.print(StatusCommand.json(result));
    } else {
      out.println();
      text.forEach(out::println);
    }
    out.flush();
  }
}
