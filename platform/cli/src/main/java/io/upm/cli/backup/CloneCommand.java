package io.upm.cli.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Clone;
import io.upm.api.CloneSpec;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.UserTerminal;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.CloneText;
import io.upm.operations.CloneLookup;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.operation.Poller;
import io.upm.operations.planner.ClonePlanner;
import io.upm.operations.planner.OperationPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm clone}. */
@Command(
    name = "clone",
    description = {
      "Creates a copy of a UnitSet with its own passwords, which runs no jobs and takes no backups. It starts from a snapshot if the volumes have them, and otherwise from the bucket.",
      "Without arguments, it lists the clones."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:it failed, or was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm clone orders dev --mask mask.sql --expires 3d",
      "  upm clone --refresh dev",
      "  upm clone shop/masked mine -n alice"
    })
public final class CloneCommand extends BaseCommand {
  private static final List<String> CREATION_OPTIONS =
      List.of("--backup", "--via", "--omit", "--dry-run");

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin final RefusalOverride override = new RefusalOverride();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "[NAMESPACE/]SOURCE",
      description = "UnitSet to copy. Without NAME, the clone to change.")
  private @Nullable String first;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of the new clone.")
  private @Nullable String second;

  @Option(
      names = "--refresh",
      description = "Replaces a clone's data by a new copy. Its address and its passwords stay.")
  private boolean refresh;

  @Option(names = "--delete", description = "Deletes a clone with its volumes.")
  private boolean delete;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Time of the data, with its zone. Default: the present.")
  private @Nullable String until;

  @Option(
      names = "--mask",
      paramLabel = "FILE",
      description = "SQL script that masks the data before the first login.")
  private @Nullable String maskFile;

  @Option(
      names = "--expires",
      paramLabel = "DURATION",
      description = "Deletes the clone after this time from now, such as 3d.")
  private @Nullable String expires;

  @Option(
      names = "--backup",
      paramLabel = "BACKUP",
      description = "Name of a Backup to start from, such as a snapshot that is ready.")
  private @Nullable String backup;

  @Option(
      names = "--via",
      paramLabel = "snapshot|bucket",
      description = "Where the data come from. Default: a snapshot if possible.")
  private CloneSpec.@Nullable Method via;

  @Option(
      names = "--omit",
      paramLabel = "KIND",
      split = ",",
      description =
          "Clones although this kind of data is lost, such as unlogged-rows or memory-rows.")
  private List<String> omit = List.of();

  @Option(
      names = "--refresh-schedule",
      paramLabel = "CRON",
      description =
          "When the clone's data are replaced, such as @daily. \"never\" removes the schedule.")
  private @Nullable String refreshSchedule;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description = "Time zone of that schedule. Default: Etc/UTC.")
  private @Nullable String timeZone;

  @Option(
      names = "--allow-namespace",
      paramLabel = "NAMESPACE",
      split = ",",
      description = "Lets that namespace copy this masked clone. Can be repeated.")
  private List<String> allowedNamespaces = List.of();

  @Option(names = "--dry-run", description = "Prints the manifest instead of creating the clone.")
  private boolean dryRun;

  @Override
  public Integer call() throws InterruptedException {
    checkUsage();
    Optional<String> mask =
        Optional.ofNullable(maskFile)
            .map(file -> InputFiles.read("--mask", file, UserTerminal.of(spec)));
    try (KubernetesClient client = connection.open()) {
      var runner = new PlanRunner(client, connection.namespace(client), spec);
      var planner = new ClonePlanner(runner.cluster(), Instant.now());
      if (first == null) {
        List<Clone> clones = runner.cluster().list(Clone.class, Map.of());
        (clones.isEmpty()
                ? List.of("Namespace %s has no clones.".formatted(runner.cluster().namespace()))
                : CloneText.list(clones))
            .forEach(runner::print);
      } else if (second != null) {
        create(runner, planner.create(second, newSpec(first, mask)), second);
      } else {
        change(runner, planner, new CloneLookup(runner.cluster()).require(first), mask);
      }
      return ExitCodes.OK;
    }
  }

  private void checkUsage() {
    Predicate<String> isGiven = spec.commandLine().getParseResult()::hasMatchedOption;
    boolean needsData = until != null || maskFile != null;
    if (second != null
        ? refresh || delete
        : CREATION_OPTIONS.stream().anyMatch(isGiven) || (needsData && !refresh)) {
      throw usage();
    }
    boolean edits =
        refresh || expires != null || refreshSchedule != null || !allowedNamespaces.isEmpty();
    if (second == null && ((first != null) != (edits || delete) || (delete && edits))) {
      throw usage();
    }
    if (refresh && !allowedNamespaces.isEmpty()) {
      throw new CliException(
          ExitCodes.USAGE,
          "Use --allow-namespace after the refresh, so that the namespace can't copy the previous data.");
    }
    if (timeZone != null && refreshSchedule == null) {
      throw new CliException(ExitCodes.USAGE, "--time-zone needs --refresh-schedule.");
    }
    if (second != null && !allowedNamespaces.isEmpty() && maskFile == null) {
      throw new CliException(
          ExitCodes.USAGE,
          "--allow-namespace needs --mask, because only masked data leave their namespace.");
    }
  }

  private static CliException usage() {
    return new CliException(
        ExitCodes.USAGE,
        "To create a clone, name its source and itself: upm clone SOURCE NAME. To change one, name only it, with --refresh, --refresh-schedule, --expires, --allow-namespace or --delete. A refresh may have --until and --mask. For other changes, run: kubectl edit clone NAME");
  }

  private CloneSpec newSpec(String source, Optional<String> mask) {
    String[] path = source.strip().split("/", 2);
    lifetime();
    return new CloneSpec(
        path[path.length - 1],
        path.length > 1 ? path[0] : null,
        until,
        backup,
        via,
        mask.orElse(null),
        omit,
        expires,
        /* refresh= */ null,
        schedule().orElse(null),
        timeZone,
        allowedNamespaces,
        /* resources= */ null);
  }

  private Optional<String> schedule() {
    return Optional.ofNullable(refreshSchedule)
        .filter(cron -> !cron.strip().equalsIgnoreCase("never"));
  }

  private Optional<Duration> lifetime() {
    return Optional.ofNullable(expires)
        .map(text ->
            ClonePlanner.parseLifetime(text)
                .orElseThrow(() ->
                    new CliException(
                        ExitCodes.USAGE,
                        "--expires: \"%s\" is not allowed: %s."
                            .formatted(text, ClonePlanner.lifetimeAdvice(text)))));
  }

  private void create(PlanRunner runner, OperationPlan plan, String name)
      throws InterruptedException {
    if (dryRun) {
      runner.preview(plan);
      runner.print(Serialization.asYaml(plan.writes().getLast().body()).stripTrailing());
      return;
    }
    runner.run(plan);
    runner.print("created Clone " + name);
    await(runner, name);
  }

  private void change(PlanRunner runner, ClonePlanner planner, Clone clone, Optional<String> mask)
      throws InterruptedException {
    String name = clone.getMetadata().getName();
    if (delete) {
      OperationPlan deletion = planner.delete(clone);
      if (deletion.dataLoss().isPresent()) {
        runner.confirm("Delete %s with its volumes?".formatted(name), deletion);
      }
      runner.run(deletion);
      runner.print("deleted Clone " + name);
      return;
    }
    Optional<OperationPlan> expiry =
        lifetime().map(remaining -> planner.expireIn(clone, remaining));
    Optional<OperationPlan> copy =
        Optional.of(clone)
            .filter(_ -> refresh)
            .map(_ -> planner.refresh(clone, Optional.ofNullable(until), mask));
    if (!allowedNamespaces.isEmpty()) {
      runner.run(planner.share(clone, allowedNamespaces));
      runner.print(
          "Clone %s may be copied by %s.".formatted(name, String.join(", ", allowedNamespaces)));
    }
    // Only admission checks a schedule, and its refusal must come before the data are replaced.
    if (refreshSchedule != null) {
      runner.run(planner.reschedule(clone, schedule(), Optional.ofNullable(timeZone)));
      runner.print(
          schedule()
              .map(cron ->
                  "Clone %s is refreshed on the schedule %s (%s). Each refresh discards its changes."
                      .formatted(name, cron, Objects.requireNonNullElse(timeZone, "Etc/UTC")))
              .orElse("Clone %s has no refresh schedule.".formatted(name)));
    }
    if (expiry.isPresent()) {
      runner.run(expiry.get());
      runner.print("Clone %s expires in %s.".formatted(name, expires));
    }
    if (copy.isPresent()) {
      runner.run(copy.get());
      runner.print("refreshing Clone " + name);
      await(runner, name);
    }
  }

  private void await(PlanRunner runner, String name) throws InterruptedException {
    if (!waiting.waits()) {
      return;
    }
    Clone clone =
        runner.await(
            new GrowingPause(),
            waiting.timeout(),
            "upm clone",
            () -> {
              Clone live = runner.cluster().require(Clone.class, name);
              return new Poller.Result<>(
                  live,
                  live.settled(),
                  live.getStatus() == null || live.getStatus().phase().isIdle()
                      ? ""
                      : live.getStatus().message());
            });
    if (clone.getStatus().hasFailed() || clone.getStatus().data() == null) {
      String advice =
          refresh && maskFile != null
              ? "%nLater refreshes use this script too. To replace it, run: upm clone --refresh %s --mask FILE -n %s"
                  .formatted(name, runner.cluster().namespace())
              : "";
      throw new CliException(ExitCodes.FAILURE, clone.getStatus().message() + advice);
    }
    CloneText.result(clone).forEach(runner::print);
  }
}
