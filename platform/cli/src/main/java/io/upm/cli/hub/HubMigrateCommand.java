package io.upm.cli.hub;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm hub migrate}. */
@Command(
    name = "migrate",
    description = {
      "Moves the hub's data from SQLite to its MySQL, after the chart value hub.replicas was"
          + " raised. It waits for MySQL, makes the SQLite file read-only, and copies and verifies"
          + " all rows. The file is kept. An interrupted migration can be repeated."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the migration has failed, or the hub is not ready within --timeout",
      ExitCodes.HELP_USAGE,
      HubDataOptions.HELP_NO_HUB,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm hub migrate"})
final class HubMigrateCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final HubDataOptions options = new HubDataOptions();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (KubernetesClient client = connection.open()) {
      HubWorkload hub = HubWorkload.find(client, connection.namedNamespace());
      String claim = requireClaim(hub);
      try (HubDataPod pod =
          HubDataPod.startWithClaim(hub, claim, options.timeout(), spec.commandLine().getErr())) {
        List<String> command = List.of("migrate", String.valueOf(options.timeout().toSeconds()));
        if (!pod.run(command, InputStream.nullInputStream(), OutputStream.nullOutputStream())) {
          throw new CliException(
              ExitCodes.FAILURE, "the migration has not finished. It is safe to repeat it");
        }
      }
      hub.replace(hub.podsOnSqlite(), options.timeout());
      spec.commandLine()
          .getOut()
          .printf(
              "The hub runs on MySQL. To delete its SQLite file, run: kubectl -n %s delete pvc %s%n",
              hub.namespace(), claim);
    }
    return ExitCodes.OK;
  }

  private static String requireClaim(HubWorkload hub) {
    if (!hub.usesMysql()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "the hub has no MySQL yet. First upgrade UPM's Helm release with"
              + " --reset-then-reuse-values --set hub.replicas=2");
    }
    return hub.sqliteClaim()
        .filter(name ->
            hub.client().persistentVolumeClaims().inNamespace(hub.namespace()).withName(name).get()
                != null)
        .orElseThrow(() ->
            new CliException(
                ExitCodes.FAILURE,
                "there is nothing to move: the hub has no PVC with a SQLite file"));
  }
}
