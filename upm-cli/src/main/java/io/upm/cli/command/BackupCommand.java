package io.upm.cli.command;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.TrialStatus;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.VerifySpec;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.BackupText;
import io.upm.runtime.engine.Engine;
import io.upm.spi.action.BackupProfile;
import io.upm.view.DurationText;
import io.upm.view.ViewException;
import io.upm.view.operation.Poller;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code upm backup}. */
@Command(
    name = "backup",
    description = {
      "Backs up a UnitSet now. If the set has spec.backup, the backup is like its scheduled ones, and expires with them."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:it failed, or was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {"  upm backup demo", "  upm backup demo --name before-upgrade --keep --verify"})
public final class BackupCommand implements Callable<Integer> {
  private static final DateTimeFormatter SECOND =
      DateTimeFormatter.ofPattern("yyMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  @Spec
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();

  @Parameters(paramLabel = "SET", description = "Name of the UnitSet.")
  @SuppressWarnings("NullAway.Init") // required
  private String setName;

  @Option(names = "--store", paramLabel = "NAME", description = StoreOptions.DESCRIPTION)
  private @Nullable String store;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the Backup. Default: the set's name and the time.")
  private @Nullable String name;

  @Option(
      names = "--action",
      paramLabel = "ACTION",
      description = "Backup action. Default: that of the set's full backups.")
  private @Nullable String action;

  @Option(
      names = {"-p", "--parameter"},
      paramLabel = "NAME=VALUE",
      description = "Parameter of the action. Can be repeated.")
  private Map<String, String> parameters = Map.of();

  @Option(names = "--keep", description = "Exempts the backup from the set's retention.")
  private boolean keep;

  @Option(
      names = "--verify",
      description = "Restores the backup into a temporary set, and checks its data.")
  private boolean verify;

  @Override
  public Integer call() throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      UnitSet set =
          StoreOptions.liveSet(client, namespace, setName)
              .orElseThrow(() -> ViewException.notFound("UnitSet", setName, namespace));
      if (set.getSpec().hibernate()) {
        throw new CliException(
            ExitCodes.FAILURE,
            "UnitSet %1$s is hibernated, and a backup needs a running unit. Run: upm start %1$s -n %2$s"
                .formatted(setName, namespace));
      }
      String storeName =
          StoreOptions.find(client, namespace, store, Optional.of(set)).getMetadata().getName();
      Optional<BackupSchedule> schedule =
          Optional.ofNullable(
                  client
                      .resources(BackupSchedule.class)
                      .inNamespace(namespace)
                      .withName(Names.backupSchedule(set.getMetadata().getName()))
                      .get())
              .filter(one -> Owners.controls(set, one));
      Backup backup = client.resource(newBackup(set, storeName, schedule)).create();
      print("created Backup " + backup.getMetadata().getName());
      if (waiting.waits()) {
        await(client, backup);
      }
      return ExitCodes.OK;
    }
  }

  private Backup newBackup(UnitSet set, String storeName, Optional<BackupSchedule> schedule) {
    Optional<BackupSpec> scheduled = schedule.map(one -> one.getSpec().backup());
    String chosen =
        action != null
            ? action
            : scheduled.isPresent() ? scheduled.get().action() : defaultAction(set.effectiveSpec());
    String owner = set.getMetadata().getName();
    var metadata =
        new ObjectMetaBuilder()
            .withName(name == null ? owner + "-" + SECOND.format(Instant.now()) : name)
            .withNamespace(set.getMetadata().getNamespace());
    // A backup of another kind, such as that of one database, must not replace a scheduled one.
    if (!keep
        && parameters.isEmpty()
        && scheduled
            .filter(one -> one.action().equals(chosen) && storeName.equals(one.store()))
            .isPresent()) {
      metadata.addToLabels(Names.LABEL_BACKUP_SCHEDULE, Names.backupSchedule(owner));
    }
    var backup = new Backup();
    backup.setMetadata(metadata.build());
    backup.setSpec(
        new BackupSpec(
            owner,
            null,
            set.getSpec().type(),
            chosen,
            storeName,
            parameters.isEmpty() ? null : new JsonMapper().valueToTree(parameters),
            null,
            null,
            null,
            verify ? new VerifySpec(List.of(), null, null) : null,
            null));
    return backup;
  }

  private String defaultAction(UnitSetSpec set) {
    String mode = set.topology() == null ? "" : set.topology().mode();
    return plugins
        .ask(set.type(), engine -> defaultAction(engine, mode))
        .orElseThrow(() -> plugins.notFound(set.type()));
  }

  private static String defaultAction(Engine engine, String mode) {
    String type = engine.descriptor().engine();
    if (engine.backups().isEmpty()) {
      throw new CliException(ExitCodes.FAILURE, "%s has no backups".formatted(type));
    }
    return engine
        .backupProfile(mode)
        .map(BackupProfile::action)
        .orElseThrow(() ->
            new CliException(
                ExitCodes.USAGE,
                "%s has no backup of a whole set in this mode. With --action, these back up one unit: %s"
                    .formatted(type, String.join(", ", engine.backups().keySet()))));
  }

  private void await(KubernetesClient client, Backup backup) throws InterruptedException {
    Poller.Result<Backup> result =
        new Poller(() -> Thread.sleep(POLL_INTERVAL), spec.commandLine().getErr())
            .pollUntilDone(
                waiting.timeout(),
                () ->
                    progress(
                        Optional.ofNullable(client.resource(backup).get())
                            .orElseThrow(() ->
                                new CliException(
                                    ExitCodes.FAILURE,
                                    "Backup %s was deleted"
                                        .formatted(backup.getMetadata().getName())))));
    BackupStatus status = result.value().getStatus();
    if (!result.done() || status == null) {
      throw new CliException(
          ExitCodes.FAILURE,
          "timed out after %s. The backup continues; to check it, run: kubectl get backup %s -n %s"
              .formatted(
                  DurationText.format(waiting.timeout()),
                  backup.getMetadata().getName(),
                  backup.getMetadata().getNamespace()));
    }
    if (status.phase() != BackupStatus.Phase.SUCCEEDED) {
      throw new CliException(ExitCodes.FAILURE, "the backup failed: " + status.message());
    }
    // The message names what the backup lacks or may change.
    spec.commandLine().getErr().println(status.message());
    print(
        "stored %s in %s"
            .formatted(
                BackupText.size(Objects.requireNonNullElse(status.storedBytes(), 0L)),
                status.location()));
    TrialStatus trial = status.trial();
    if (trial != null && !Boolean.TRUE.equals(trial.passed())) {
      throw new CliException(ExitCodes.FAILURE, "the test restore failed: " + trial.message());
    }
    if (trial != null) {
      print(String.valueOf(trial.message()));
    }
  }

  private Poller.Result<Backup> progress(Backup backup) {
    BackupStatus status = backup.getStatus();
    if (status == null) {
      return new Poller.Result<>(backup, false, "starting");
    }
    if (!status.finished()) {
      return new Poller.Result<>(
          backup, false, RestoreWait.progressText(status.message(), status.progress()));
    }
    TrialStatus trial = status.trial();
    boolean done =
        !verify
            || status.phase() != BackupStatus.Phase.SUCCEEDED
            || (trial != null && trial.ended());
    return new Poller.Result<>(
        backup, done, done || trial == null ? "" : "test restore: " + trial.message());
  }

  private void print(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }
}
