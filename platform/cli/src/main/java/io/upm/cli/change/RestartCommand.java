package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.SetSelector;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.fleet.FleetRestart;
import io.upm.operations.operation.Restart;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.TargetReader;
import io.upm.operations.planner.LifecyclePlanner;
import io.upm.operations.planner.OperationPlan;
import io.upm.records.time.TypedTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm restart}. */
@Command(
    name = "restart",
    description = {
      "Does a rolling restart of a UnitSet according to its updateStrategy, with"
          + " the primary last, or restarts one unit. Pods are replaced, and volumes"
          + " are kept.",
      WaveOptions.HELP
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:not finished within --timeout, or not started because it would be unsafe",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm restart demo",
      "  upm restart unit/demo-1 --timeout 2m",
      "  upm restart -A -l tier=test"
    })
public final class RestartCommand extends BaseCommand {
  private static final String SINCE = "--unless-restarted-since";

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin final RefusalOverride override = new RefusalOverride();
  @Mixin private final SetSelector selector = new SetSelector();
  @Mixin private final WaveOptions waves = new WaveOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of the UnitSet or Unit." + SetSelector.INSTEAD_OF_NAME)
  private @Nullable String name;

  @Option(
      names = "--force",
      description =
          "Restarts a unit even if others of its set are unavailable, or its cluster needs it.")
  private boolean force;

  @Option(
      names = SINCE,
      paramLabel = "TIME",
      description =
          "With a selector: doesn't restart a set again that was restarted at or after this time, such as 2027-01-02T15:04:05Z.")
  private @Nullable String since;

  @Override
  public Integer call() throws InterruptedException {
    if (selector.selectsMany()) {
      selector.requireNoName(name, List.of("--force"));
      var restart = new FleetRestart(since == null ? Instant.now() : pastTime(since));
      return new FleetAction(spec, connection, selector, waves, waiting, override)
          .run("Restart", _ -> restart);
    }
    return restartOne(
        selector.requireName(
            name, Stream.concat(WaveOptions.NAMES.stream(), Stream.of(SINCE)).toList()));
  }

  private static Instant pastTime(String text) {
    return TypedTime.parse(text)
        .filter(time -> !time.isAfter(Instant.now()))
        .orElseThrow(() ->
            new CliException(
                ExitCodes.USAGE,
                "%s: \"%s\" is not a past time with a zone, such as 2027-01-02T15:04:05Z"
                    .formatted(SINCE, text)));
  }

  private int restartOne(String reference) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var reader = new TargetReader(client, namespace);
      Target target = reader.find(reference);
      Restart restart = Restart.of(target, force);
      var runner = new PlanRunner(client, namespace, spec);
      OperationPlan plan = LifecyclePlanner.restart(target, restart, Instant.now());
      runner.present(plan);
      runner.print(
          "restarting %s: %s"
              .formatted(target.displayName(), String.join(", then ", restart.units())));
      plan.writes().forEach(runner::send);
      if (waiting.waits()) {
        runner.await(
            waiting.timeout(),
            "upm status " + target.setName(),
            () -> restart.checkProgress(reader.refresh(target)));
      }
      return ExitCodes.OK;
    }
  }
}
