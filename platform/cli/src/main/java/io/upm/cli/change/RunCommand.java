package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.EngineSpec;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.support.Assignments;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.Fields;
import io.upm.operations.operation.ActionCall;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.TargetReader;
import io.upm.operations.planner.LifecyclePlanner;
import io.upm.operations.planner.OperationPlan;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm run}. */
@Command(
    name = "run",
    description = {
      "Runs one of the engine's actions as a GrpcCall, and shows its progress and result. It asks for confirmation if the action may lose data. upm explain lists the actions."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the action failed, or was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm run demo set-variable variables.max_connections=500",
      "  upm run demo-1 my-action --secret my-keys"
    })
public final class RunCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "Name of the Unit, or of a UnitSet to run it on the primary.")
  private String name;

  @Parameters(index = "1", paramLabel = "ACTION", description = "Name of the action.")
  private String action;

  @Parameters(
      index = "2..*",
      paramLabel = "PARAMETER=VALUE",
      description =
          "Its parameters. A dot selects a field of an object, and a value in braces or brackets is JSON. Put passwords into --secret instead.")
  private List<String> assignments = List.of();

  @Option(
      names = "--secret",
      paramLabel = "SECRET",
      description = "Secret with the passwords and keys that the action reads.")
  private @Nullable String secret;

  @Option(
      names = "--stop-engine",
      description = "Lets UPM stop the engine if the action needs that, and start it afterwards.")
  private boolean stopEngine;

  @Override
  public Integer call() throws InterruptedException {
    var request =
        new ActionCall.Request(
            action, Assignments.nested(assignments), Optional.ofNullable(secret), stopEngine);
    try (KubernetesClient client = connection.open()) {
      var change = new SetChange(client, connection.namespace(client), spec.commandLine(), waiting);
      Target target = new TargetReader(client, connection.namespace(client)).find(name);
      GrpcCall planned = ActionCall.of(target.preferredUnit(), request);
      String unit = planned.getSpec().targetUnit();
      var engine = plugins.describe(client, planned.getSpec().type(), /* pluginVersion= */ "");
      Optional<EngineSpec.Action> known = engine.flatMap(found -> findAction(found.spec()));
      OperationPlan plan =
          LifecyclePlanner.runAction(target, planned, engine.map(found -> found.spec()));
      if (plan.dataLoss().isPresent()) {
        // A mistake in the parameters is reported before the question.
        client.resource(planned).dryRun().create();
        // The plan's risk is the same for all actions, so only this says what is at stake.
        known.ifPresent(one -> change.print(action + ": " + one.description()));
        change.runner().present(plan);
        confirmation.require(unit);
      }
      GrpcCall call = change.runner().create(plan, GrpcCall.class);
      String callName = call.getMetadata().getName();
      change.print("running %s on %s with GrpcCall %s".formatted(action, unit, callName));
      if (!waiting.waits()) {
        return ExitCodes.OK;
      }
      return report(
          change,
          change
              .await(
                  "kubectl get grpccall " + callName,
                  () -> ActionCall.checkProgress(client.resource(call).require()))
              .getStatus());
    }
  }

  private Optional<EngineSpec.Action> findAction(EngineSpec engine) {
    return engine.actions().stream().filter(one -> one.name().equals(action)).findFirst();
  }

  private int report(SetChange change, GrpcCallStatus status) {
    if (status.result() != GrpcCallStatus.Result.SUCCESS) {
      throw new CliException(
          ExitCodes.FAILURE,
          Stream.concat(
                  Stream.of("%s failed: %s".formatted(action, status.message())),
                  status.log().stream())
              .collect(Collectors.joining("\n  ")));
    }
    change.print("%s succeeded: %s".formatted(action, Fields.text(status.message())));
    new TreeMap<>(status.values())
        .forEach((key, value) -> change.print("  %s: %s".formatted(key, value)));
    return ExitCodes.OK;
  }
}
