package io.upm.cli.hub;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm hub backup}. */
@Command(
    name = "backup",
    description = {
      "Saves the hub's users, clusters, tickets and audit log in a file, while the hub keeps"
          + " running. The file also has the hub's encryption key, so keep it secret. It can be"
          + " restored into either kind of store."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:no backup was written",
      ExitCodes.HELP_USAGE,
      HubDataOptions.HELP_NO_HUB,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm hub backup", "  upm hub backup /backups/hub.db.gz"})
final class HubBackupCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final HubDataOptions options = new HubDataOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "A new file, or a folder for it. Default: upm-hub-TIME.db.gz in this folder.")
  private Path target = Path.of("");

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path file =
        Files.isDirectory(target) ? target.resolve(HubBackupFile.nameFor("upm-hub")) : target;
    HubBackupFile.requireNew(file);
    try (KubernetesClient client = connection.open();
        HubDataPod pod =
            HubDataPod.start(
                HubWorkload.find(client, connection.namedNamespace()),
                options.timeout(),
                spec.commandLine().getErr())) {
      if (!HubBackupFile.write(pod, file)) {
        throw new CliException(ExitCodes.FAILURE, "no backup was written");
      }
    }
    spec.commandLine().getOut().println(file);
    return ExitCodes.OK;
  }
}
