package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.UnitSet;
import io.upm.api.Upgrade;
import io.upm.cli.support.Assignments;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.SetSelector;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.fleet.FleetUpgrade;
import io.upm.operations.planner.OnlineUpgradePlanner;
import io.upm.operations.planner.OnlineUpgradePlanner.Goal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code upm upgrade}. */
@Command(
    name = "upgrade",
    description = {
      "Changes the engine's version in a rolling update, with the primary last. First it checks the new image, the configuration and the data while the previous version serves, and changes nothing if that fails. An irreversible upgrade starts with a backup. For a set without spec.backup, it asks instead.",
      "If the engine supports it, another release series is built beside the running one instead. Go on with --cutover, and then with --finish or --rollback.",
      WaveOptions.HELP + " It never changes the release series. To resume, repeat the command."
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the spec was refused, the check failed, a unit could not start, or the change was not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER,
      "5:--check has passed, but the upgrade is irreversible, and needs spec.backup or --yes; with a selector, such a set was skipped"
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm upgrade demo --to 1.2.4 --check",
      "  upm upgrade demo --to 1.2.4",
      "  upm upgrade demo --to 1.2.4 --image registry.example.com/mine:1.2.4",
      "  upm upgrade demo --to 2.0.1 --rehearse",
      "  upm upgrade demo --to 2.0.1 && upm upgrade demo --cutover && upm upgrade demo --finish",
      "  upm upgrade -A -l tier=prod --to 1.2.4 --waves 1,10%%,100%% --soak 10m"
    })
public final class UpgradeCommand implements Callable<Integer> {
  private static final List<String> SINGLE_SET_OPTIONS =
      List.of(
          "--image",
          "--check",
          "--rehearse",
          "--keep",
          "--offline",
          "--parameter",
          "--cutover",
          "--rollback",
          "--finish",
          "--cancel");

  @Spec private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin final RefusalOverride override = new RefusalOverride();
  @Mixin private final SetSelector selector = new SetSelector();
  @Mixin private final WaveOptions waves = new WaveOptions();

  // The standard help options are not used, because their --version would silently do nothing.
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help message and exit.")
  @SuppressWarnings("UnusedVariable") // picocli prints the help
  private boolean help;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of the UnitSet." + SetSelector.INSTEAD_OF_NAME)
  private @Nullable String name;

  @Option(
      names = {"--to", "--version"},
      paramLabel = "VERSION",
      description = "The new version, as in spec.version.")
  private @Nullable String version;

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "Image with that version, for a set that has its own image.")
  private @Nullable String image;

  @Option(
      names = "--check",
      description =
          "Only checks the upgrade, and says whether it is irreversible. The spec stays as it is.")
  private boolean checkOnly;

  @Option(
      names = "--rehearse",
      description =
          "Upgrades a copy from the set's backups, and reports the time, the obstacles and what is rebuilt.")
  private boolean rehearse;

  @Option(names = "--keep", description = "Keeps the copy of --rehearse for your own tests.")
  private boolean keep;

  @Option(
      names = "--offline",
      description =
          "Upgrades to another release series in place, with an outage. A set with spec.backup is rehearsed first.")
  private boolean offline;

  @Option(
      names = {"-p", "--parameter"},
      paramLabel = "NAME=VALUE",
      description = "Parameter of the engine's action prepare-upgrade. Can be repeated.")
  private List<String> parameters = new ArrayList<>();

  @Option(
      names = "--cutover",
      description = "Moves the writes of an online upgrade to the new version.")
  private boolean cutover;

  @Option(names = "--rollback", description = "Moves them back, with every write made since.")
  private boolean rollback;

  @Option(
      names = "--finish",
      description =
          "Upgrades the set itself after a cutover, and deletes the copy. This ends the way back.")
  private boolean finish;

  @Option(
      names = "--cancel",
      description = "Ends an online upgrade or a rehearsal. The previous version keeps all writes.")
  private boolean cancel;

  @Override
  public Integer call() throws InterruptedException {
    if (selector.selectsMany()) {
      return upgradeFleet();
    }
    String set = selector.requireName(name, WaveOptions.NAMES);
    checkUsage();
    try (KubernetesClient client = connection.open()) {
      var change = new SetChange(client, connection.namespace(client), spec.commandLine(), waiting);
      var online =
          new OnlineUpgradeAction(
              change, change.read(set).getMetadata().getName(), waiting.waits());
      if (version != null) {
        return upgradeTo(
            new Goal(
                version.strip(),
                Optional.ofNullable(image).map(String::strip),
                Assignments.flat(parameters)),
            online);
      }
      if (cutover) {
        online.cutOver();
      } else if (rollback) {
        online.rollBack();
      } else if (finish) {
        online.finish();
      } else {
        online.cancel(rehearse);
      }
      return ExitCodes.OK;
    }
  }

  private int upgradeFleet() throws InterruptedException {
    selector.requireNoName(name, SINGLE_SET_OPTIONS);
    require(version != null, "a selector needs --to");
    String target = String.valueOf(version).strip();
    return new FleetAction(spec, connection, selector, waves, waiting, override)
        .run("Upgrade", engines -> new FleetUpgrade(target, selector.type(), engines));
  }

  private void checkUsage() {
    require(
        Stream.of(version != null, cutover, rollback, finish, cancel).filter(given -> given).count()
            == 1,
        "give one of --to, --cutover, --rollback, --finish and --cancel");
    require(
        Stream.of(checkOnly, rehearse, offline).filter(given -> given).count() <= 1,
        "give only one of --check, --rehearse and --offline");
    require(
        version != null
            || !(checkOnly
                || offline
                || keep
                || image != null
                || !parameters.isEmpty()
                || (rehearse && !cancel)),
        "this option needs --to");
    require(rehearse || !keep, "--keep needs --rehearse");
    require(
        waiting.waits() || !checkOnly,
        "--check waits for its result, so it can't be used with --wait=false");
    require(
        waiting.waits() || !offline,
        "--offline waits for its rehearsal, so it can't be used with --wait=false");
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new CliException(ExitCodes.USAGE, message);
    }
  }

  private int upgradeTo(Goal goal, OnlineUpgradeAction online) throws InterruptedException {
    var upgrade = new UpgradeAction(online.change(), online.name(), goal.version(), goal.image());
    if (checkOnly) {
      return upgrade.checkOnly(override.isGiven());
    }
    OnlineUpgradePlanner planner = online.planner();
    Optional<Upgrade> running = planner.findUpgrade().filter(one -> !one.ended());
    if (rehearse) {
      online.rehearse(goal, keep);
    } else if (running.filter(goal::isThatOf).isPresent() && !offline) {
      online.start(goal);
    } else if (running.isPresent() && planner.needsPreparation(goal.version())) {
      throw new CliException(
          ExitCodes.FAILURE,
          "%s is being upgraded online to %s. Finish that with --finish, or end it with --cancel"
              .formatted(online.name(), running.get().getSpec().version()));
    } else if (!offline && planner.isOnline(goal.version())) {
      requireBackups(planner, goal);
      online.start(goal);
    } else if (waiting.waits()) {
      upgradeInPlace(goal, online, upgrade);
    } else {
      upgrade.start(override.isGiven());
    }
    return ExitCodes.OK;
  }

  private static void requireBackups(OnlineUpgradePlanner planner, Goal goal) {
    UnitSet set = planner.sets().set();
    if (set.getSpec().backup() == null) {
      throw new CliException(
          ExitCodes.FAILURE,
          "an online upgrade restores a copy from the set's backups, but %1$s has no spec.backup. To upgrade in place with an outage, run: upm upgrade %1$s -n %2$s --to %3$s --offline"
              .formatted(
                  set.getMetadata().getName(), set.getMetadata().getNamespace(), goal.version()));
    }
  }

  private void upgradeInPlace(Goal goal, OnlineUpgradeAction online, UpgradeAction upgrade)
      throws InterruptedException {
    OnlineUpgradePlanner planner = online.planner();
    if (offline && planner.sets().set().getSpec().backup() != null) {
      online.rehearse(goal, /* keep= */ false);
    }
    if (offline && planner.needsPreparation(goal.version())) {
      upgrade.prepare(goal.parameters());
    }
    upgrade.checkAndUpgrade();
  }
}
