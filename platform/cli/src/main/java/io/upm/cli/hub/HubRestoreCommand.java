package io.upm.cli.hub;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm hub restore}. */
@Command(
    name = "restore",
    description = {
      "Replaces all of the hub's data with those of a backup, and restarts the hub. The"
          + " current data are saved in this folder first. Everybody has to sign in again, and runs"
          + " that were open in the backup are cancelled. Databases are not changed."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the restore has failed, or the hub is not ready within --timeout",
      ExitCodes.HELP_USAGE,
      HubDataOptions.HELP_NO_HUB,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm hub restore upm-hub-20270301-020000.db.gz"})
final class HubRestoreCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final HubDataOptions options = new HubDataOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Parameters(paramLabel = "FILE", description = "A file from \"upm hub backup\".")
  private Path file;

  @Option(
      names = "--skip-backup",
      description = "Doesn't save the current data first. Use it if they can't be read.")
  private boolean skipBackup;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!HubBackupFile.isComplete(file)) {
      throw new CliException(
          ExitCodes.USAGE,
          Files.isReadable(file)
              ? "%s is damaged, or isn't from \"upm hub backup\"".formatted(file)
              : "%s doesn't exist, or can't be read".formatted(file));
    }
    PrintWriter err = spec.commandLine().getErr();
    try (KubernetesClient client = connection.open()) {
      HubWorkload hub = HubWorkload.find(client, connection.namedNamespace());
      err.printf(
          "This replaces the users, clusters, tickets and audit log of the hub in namespace %s at %s.%n",
          hub.namespace(), client.getMasterUrl());
      err.flush();
      confirmation.require(InstalledHub.NAME);
      restore(hub, err);
      hub.replace(hub.pods(), options.timeout());
    }
    spec.commandLine().getOut().println("The hub's data were restored.");
    return ExitCodes.OK;
  }

  private void restore(HubWorkload hub, PrintWriter err) throws IOException, InterruptedException {
    Path current = Path.of(HubBackupFile.nameFor("upm-hub-before-restore"));
    if (!skipBackup) {
      HubBackupFile.requireNew(current);
    }
    try (HubDataPod pod = HubDataPod.start(hub, options.timeout(), err);
        InputStream backup = Files.newInputStream(file)) {
      if (!skipBackup) {
        if (!HubBackupFile.write(pod, current)) {
          throw new CliException(
              ExitCodes.FAILURE,
              "nothing was changed, because the current data can't be saved. To restore anyway, add"
                  + " --skip-backup");
        }
        err.printf("The current data were saved in %s.%n", current);
      }
      if (!pod.run(List.of("restore"), backup, OutputStream.nullOutputStream())) {
        throw new CliException(ExitCodes.FAILURE, "the restore has failed");
      }
    }
  }
}
