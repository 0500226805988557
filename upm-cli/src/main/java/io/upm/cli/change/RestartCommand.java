package io.upm.cli.change;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.view.DurationText;
import io.upm.view.operation.Patches;
import io.upm.view.operation.Poller;
import io.upm.view.operation.Restart;
import io.upm.view.operation.Target;
import io.upm.view.operation.TargetReader;
import java.io.PrintWriter;
import java.time.Instant;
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
          + " are kept."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:not finished within --timeout, or not started because it would be unsafe",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm restart demo", "  upm restart unit/demo-1 --timeout 2m"})
public final class RestartCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet or Unit.")
  private String name;

  @Option(
      names = "--force",
      description =
          "Restarts a unit even if others of its set are unavailable, or its cluster needs it.")
  private boolean force;

  @Override
  public Integer call() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var reader = new TargetReader(client, namespace);
      Target target = reader.find(name);
      Restart restart = Restart.of(target, force);
      printOrder(target, restart);
      triggerRestart(client, target);
      if (!waiting.waits()) {
        return ExitCodes.OK;
      }
      PrintWriter progress = spec.commandLine().getErr();
      try (var changes = new ChangeSignal(client, namespace)) {
        var result =
            new Poller(changes, progress)
                .pollUntilDone(
                    waiting.timeout(), () -> restart.checkProgress(reader.refresh(target)));
        return result.done() ? ExitCodes.OK : reportTimeout(target);
      }
    }
  }

  private void printOrder(Target target, Restart restart) {
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        "restarting %s: %s%n", target.displayName(), String.join(", then ", restart.units()));
    target.replicasFirst().stream()
        .filter(unit -> !target.whole() && target.isPrimary(unit))
        .forEach(
            unit -> out.printf("%s is the primary, so writes may wait until it is back%n", name));
    out.flush();
  }

  private static void triggerRestart(KubernetesClient client, Target target) {
    var patches = new Patches(client, target.namespace());
    if (target.whole()) {
      patches.restartSet(target.name(), Instant.now());
    } else if (Restart.needsDeletion(target)) {
      target.pod(target.replicasFirst().getFirst()).ifPresent(pod -> delete(client, pod));
    } else {
      patches.restartUnit(target.name(), Instant.now());
    }
  }

  /**
   * Deletes only the observed Pod. The precondition is its UID and not its resource version, which
   * changes with every status update.
   */
  private static void delete(KubernetesClient client, Pod pod) {
    ObjectMeta metadata = pod.getMetadata();
    var options =
        new DeleteOptionsBuilder()
            .withNewPreconditions()
            .withUid(metadata.getUid())
            .endPreconditions()
            .build();
    try {
      client.raw(
          "/api/v1/namespaces/%s/pods/%s".formatted(metadata.getNamespace(), metadata.getName()),
          "DELETE",
          options);
    } catch (KubernetesClientException e) {
      // A Pod that is gone or has been replaced needs no further restart.
      if (e.getCode() != HTTP_CONFLICT && e.getCode() != HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  private int reportTimeout(Target target) {
    PrintWriter err = spec.commandLine().getErr();
    err.printf(
        "upm: timed out after %s. The restart continues; to check it, run: upm" + " status %s%n",
        DurationText.format(waiting.timeout()),
        target.set().map(set -> set.getMetadata().getName()).orElse(target.name()));
    err.flush();
    return ExitCodes.FAILURE;
  }
}
