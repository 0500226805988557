package io.upm.cli.change;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.Snapshot;
import io.upm.operations.advice.WaitingRollout;
import io.upm.operations.backup.LogFlush;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.SetDeletion;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.planner.ObjectWrite;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.status.ClusterReader;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm delete}. */
@Command(
    name = "delete",
    description = {
      "Deletes a UnitSet. It first lists what is deleted and what is kept, and asks for confirmation. The volumes are kept, unless the set's retention policy or --delete-volumes says otherwise."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:not confirmed, the newest logs can't be archived, or not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm delete demo",
      "  upm delete demo --delete-volumes --yes",
      "  upm delete demo-proxy"
    })
public final class DeleteCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the UnitSet.")
  private String name;

  @Option(
      names = "--delete-volumes",
      description =
          "Also deletes the PVCs with all data, and the generated passwords. A set that archives its logs first archives the newest ones.")
  private boolean deleteVolumes;

  @Override
  public Integer call() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      var change = new SetChange(client, namespace, spec.commandLine(), waiting);
      UnitSet set = change.read(name);
      String setName = set.getMetadata().getName();
      PlanRunner runner = change.runner();
      Snapshot snapshot = new ClusterReader(client).read(namespace, setName);
      var flushesLogs = new AtomicBoolean();
      OperationPlan plan =
          change
              .planner(set)
              .delete(
                  snapshot,
                  deleteVolumes,
                  secret -> findSecret(client, secret),
                  inventory -> {
                    print(change, inventory);
                    flushesLogs.set(inventory.flushesLogs());
                  });
      runner.present(plan);
      confirmation.require(setName);
      if (flushesLogs.get()) {
        LogFlush.beforeDeletion(client, snapshot, spec.commandLine().getErr());
      }
      // The units need their passwords to shut down.
      Predicate<ObjectWrite> isSecret = write -> write.kind().equals("Secret");
      plan.writes().stream().filter(isSecret.negate()).forEach(runner::send);
      if (waiting.waits()) {
        change.await("kubectl get pods", () -> checkGone(client, change, set));
      }
      plan.writes().stream().filter(isSecret).forEach(runner::send);
      change.print(setName + (waiting.waits() ? " is deleted." : " is being deleted."));
      return ExitCodes.OK;
    }
  }

  private static void print(SetChange change, SetDeletion deletion) {
    change.print("This deletes:");
    deletion.deleted().forEach(line -> change.print("  " + line));
    if (!deletion.kept().isEmpty()) {
      change.print("This keeps:");
      deletion.kept().forEach(line -> change.print("  " + line));
    }
  }

  private Poller.Result<UnitSet> checkGone(KubernetesClient client, SetChange change, UnitSet set) {
    String setName = set.getMetadata().getName();
    int pods =
        client
            .pods()
            .inNamespace(set.getMetadata().getNamespace())
            .withLabel(Names.LABEL_SET, setName)
            .list()
            .getItems()
            .size();
    Optional<UnitSet> live = Optional.ofNullable(client.resource(set).get());
    if (pods > 0 || live.isPresent()) {
      return new Poller.Result<>(
          set,
          false,
          live.flatMap(WaitingRollout::ofDeletion).orElse(setName + " is shutting down"));
    }
    boolean done =
        !deleteVolumes
            || SetEdit.databaseOf(set).isPresent()
            || change.runner().cluster().pvcsOf(setName).isEmpty();
    return new Poller.Result<>(set, done, done ? "" : "its volumes are being deleted");
  }

  private Optional<Secret> findSecret(KubernetesClient client, String secret) {
    try {
      return Optional.ofNullable(
          client.secrets().inNamespace(connection.namespace(client)).withName(secret).get());
    } catch (KubernetesClientException e) {
      // The right to delete a set doesn't include the right to read Secrets, and only
      // --delete-volumes deletes one.
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
          && !(deleteVolumes && secret.equals(Names.passwordSecret(name)))) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
