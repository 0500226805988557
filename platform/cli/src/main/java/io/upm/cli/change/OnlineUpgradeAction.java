package io.upm.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.api.UpgradeSpec.Stage;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.DurationText;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.SetChangeProgress;
import io.upm.operations.planner.OnlineUpgradePlanner;
import io.upm.operations.planner.OnlineUpgradePlanner.Goal;
import io.upm.operations.planner.OperationPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs the forms of {@code upm upgrade} that use an Upgrade. The runtime does the work, so each of
 * them resumes when it is repeated.
 */
record OnlineUpgradeAction(SetChange change, String name, boolean waits) {

  void rehearse(Goal goal, boolean keep) throws InterruptedException {
    Optional<Upgrade> running = planner().findRehearsal().filter(one -> !one.ended());
    if (running.filter(one -> isKept(one) || !goal.isThatOf(one)).isPresent()) {
      change
          .runner()
          .confirm("Delete the previous rehearsal and its copy?", planner().cancel(running.get()));
      delete(running.get());
    }
    if (planner().findRehearsal().filter(one -> !one.ended()).isEmpty()) {
      change.runner().run(planner().rehearse(goal, keep));
    }
    change.print("rehearsing the upgrade of %s to %s".formatted(name, goal.version()));
    if (!waits) {
      return;
    }
    Upgrade done = await(planner().findRehearsal().orElseThrow(), OnlineUpgradeAction::isKept);
    UpgradeProgressStatus status = done.getStatus();
    change.print(
        "The rehearsal has passed. The copy was unavailable for %s, as %s would be in an offline upgrade."
            .formatted(
                DurationText.format(
                    Duration.ofSeconds(Objects.requireNonNullElse(status.conversionSeconds(), 0L))),
                name));
    status.notes().forEach(note -> change.print("Note: " + note));
    status
        .obstacles()
        .forEach(obstacle -> change.print("Obstacle to an online upgrade: " + obstacle));
    if (isKept(done)) {
      change.print(
          "UnitSet %s is kept at %s, with the passwords of %s. To delete it, run: %s"
              .formatted(done.copyName(), hostOf(done), name, command("--rehearse --cancel")));
    }
  }

  private static String hostOf(Upgrade rehearsal) {
    String copy = rehearsal.copyName();
    return Names.host(
        Names.unit(copy, 0), Names.headlessService(copy), rehearsal.getMetadata().getNamespace());
  }

  private static boolean isKept(Upgrade upgrade) {
    return upgrade.getStatus() != null
        && upgrade.getStatus().phase() == Phase.REHEARSED
        && Boolean.TRUE.equals(upgrade.getSpec().keep());
  }

  void start(Goal goal) throws InterruptedException {
    boolean isNew =
        planner().findUpgrade().filter(one -> !one.ended() && goal.isThatOf(one)).isEmpty();
    if (isNew) {
      change.runner().run(planner().start(goal));
    }
    change.print("building version %s beside %s".formatted(goal.version(), name));
    if (!waits) {
      return;
    }
    Upgrade upgrade =
        await(
            planner().findUpgrade().orElseThrow(),
            one -> isReady(one) || !one.getStatus().requiredParameters().isEmpty());
    if (!isReady(upgrade)) {
      try {
        applyParameters(upgrade.getStatus().requiredParameters());
      } catch (CliException declined) {
        // Its message says that nothing was changed.
        if (isNew) {
          delete(upgrade);
        }
        throw declined;
      }
      upgrade = await(upgrade, OnlineUpgradeAction::isReady);
    }
    upgrade.getStatus().notes().forEach(note -> change.print("Note: " + note));
    change.print(upgrade.getStatus().message());
    if (upgrade.getSpec().stage() == Stage.PREPARE) {
      change.print("To move the writes, run: " + command("--cutover"));
    }
  }

  private void applyParameters(Map<String, String> required) {
    Map<String, JsonNode> current = change.read(name).getSpec().parameters();
    boolean isRestarting =
        Conditions.isTrue(change.read(name).getStatus().conditions(), ConditionTypes.PROGRESSING);
    if (isRestarting
        && required.entrySet().stream()
            .allMatch(one ->
                one.getValue()
                    .equals(current.getOrDefault(one.getKey(), NullNode.getInstance()).asText()))) {
      return;
    }
    OperationPlan plan = planner().applyRequiredParameters(Instant.now());
    change
        .runner()
        .confirm(
            "An online upgrade needs %s. Set that, and restart the units of %s one at a time?"
                .formatted(
                    new TreeMap<>(required)
                        .entrySet().stream()
                            .map(Object::toString)
                            .collect(Collectors.joining(", ")),
                    name),
            plan);
    change.runner().run(plan);
  }

  void cutOver() throws InterruptedException {
    move(planner().cutOver(), Upgrade::copyName)
        .ifPresent(_ ->
            change.print(
                "To return, run: %s%nTo end the way back, run: %s"
                    .formatted(command("--rollback"), command("--finish"))));
  }

  void rollBack() throws InterruptedException {
    move(planner().rollBack(), _ -> name)
        .ifPresent(_ ->
            change.print(
                "To try again, run: %s%nTo delete the new version, run: %s"
                    .formatted(command("--cutover"), command("--cancel"))));
  }

  private Optional<Upgrade> move(OperationPlan plan, Function<Upgrade, String> nextWriter)
      throws InterruptedException {
    Upgrade before = planner().requireRunning();
    change.runner().run(plan);
    if (!waits) {
      return Optional.empty();
    }
    String writer = nextWriter.apply(before);
    Upgrade after =
        await(
            before,
            one ->
                one.getStatus().phase() == Phase.FOLLOWING
                    && (one.getStatus().writer().equals(writer)
                        || one.getStatus().refusal() != null));
    UpgradeProgressStatus status = after.getStatus();
    if (!status.writer().equals(writer)) {
      throw new CliException(
          ExitCodes.FAILURE,
          "%s still takes the writes: %s"
              .formatted(status.writer(), Objects.requireNonNull(status.refusal()).message()));
    }
    if (!before.getStatus().writer().equals(writer)) {
      printPause(status);
    }
    change.print(
        "Version %s takes the writes, in UnitSet %s."
            .formatted(
                writer.equals(name) ? status.fromVersion() : after.getSpec().version(), writer));
    return Optional.of(after);
  }

  void finish() throws InterruptedException {
    Upgrade upgrade = planner().requireRunning();
    if (upgrade.getSpec().stage() != Stage.FINISH || upgrade.hasFailedAttempt()) {
      OperationPlan plan = planner().finishAtOnce();
      change.runner().confirm("Finish the upgrade of %s?".formatted(name), plan);
      change.runner().run(plan);
    }
    if (!change.read(name).effectiveSpec().hasVersion(upgrade.getSpec().version())) {
      Upgrade prepared =
          await(
              upgrade,
              one ->
                  one.getStatus().phase() == Phase.AWAITING_VERSION
                      || one.getStatus().refusal() != null);
      UpgradeProgressStatus.RefusalStatus refusal = prepared.getStatus().refusal();
      if (refusal != null && prepared.getStatus().phase() != Phase.AWAITING_VERSION) {
        throw new CliException(ExitCodes.FAILURE, refusal.message());
      }
      change.runner().run(planner().upgradeSet());
    }
    if (waits) {
      UpgradeProgressStatus status = await(upgrade, _ -> false).getStatus();
      printPause(status);
      change.print(status.message());
      change.print(
          "Only the Backups of %s can restore a time at which it took the writes, so keep them as long as those of %s."
              .formatted(upgrade.copyName(), name));
      SetChangeProgress.backupNotice(change.read(name)).ifPresent(change::print);
    }
  }

  /** Without the option {@code --rehearse}, a rehearsal is meant only if there is nothing else. */
  void cancel(boolean onlyRehearsal) throws InterruptedException {
    Upgrade upgrade =
        planner()
            .findUpgrade()
            .filter(one -> !onlyRehearsal && !one.ended())
            .or(() -> planner().findRehearsal().filter(one -> !one.ended()))
            .orElseThrow(() ->
                new CliException(
                    ExitCodes.NOT_FOUND, "%s has no running upgrade or rehearsal".formatted(name)));
    change
        .runner()
        .confirm(
            "Delete UnitSet %s with its volumes?".formatted(upgrade.copyName()),
            planner().cancel(upgrade));
    if (waits) {
      delete(upgrade);
      change.print(
          "The %s is cancelled, and has left no copy. %s takes the writes."
              .formatted(upgrade.rehearses() ? "rehearsal" : "upgrade", name));
    } else {
      change.runner().run(planner().cancel(upgrade));
    }
  }

  private void delete(Upgrade upgrade) throws InterruptedException {
    change.runner().run(planner().cancel(upgrade));
    change.await(
        statusCommand(upgrade),
        () -> {
          Optional<Upgrade> left = refresh(upgrade);
          return new Poller.Result<>(
              true, left.isEmpty(), left.map(OnlineUpgradeAction::progress).orElse(""));
        });
  }

  /**
   * Waits until the status is about the current spec and meets a condition, or the Upgrade has
   * succeeded.
   *
   * @throws CliException if it fails
   */
  private Upgrade await(Upgrade upgrade, Predicate<Upgrade> isDone) throws InterruptedException {
    return change.await(
        statusCommand(upgrade),
        () -> {
          Upgrade now =
              refresh(upgrade)
                  .orElseThrow(
                      () -> new CliException(ExitCodes.FAILURE, "the upgrade was cancelled"));
          UpgradeProgressStatus status = now.getStatus();
          if (status != null && status.phase() == Phase.FAILED) {
            throw new CliException(ExitCodes.FAILURE, describeFailure(now));
          }
          boolean isObserved =
              status != null && status.observedGeneration() == now.getMetadata().getGeneration();
          boolean done =
              (now.ended() && now.getFinalizers().isEmpty()) || (isObserved && isDone.test(now));
          return new Poller.Result<>(now, done, done ? "" : progress(now));
        });
  }

  private String describeFailure(Upgrade upgrade) {
    UpgradeProgressStatus status = upgrade.getStatus();
    return upgrade.rehearses() || status.obstacles().isEmpty()
        ? status.message()
        : "%s To upgrade with an outage instead, run: %s"
            .formatted(
                status.message(),
                command("--to %s --offline".formatted(upgrade.getSpec().version())));
  }

  private Optional<Upgrade> refresh(Upgrade upgrade) {
    return change
        .runner()
        .cluster()
        .find(Upgrade.class, upgrade.getMetadata().getName())
        .filter(one -> one.getMetadata().getUid().equals(upgrade.getMetadata().getUid()));
  }

  private static String progress(Upgrade upgrade) {
    if (upgrade.getStatus() == null) {
      return "the UPM runtime has not observed it yet";
    }
    // That phase's message asks for what the finish does by itself.
    return upgrade.getStatus().phase() == Phase.AWAITING_VERSION
        ? "setting the version"
        : upgrade.getStatus().message();
  }

  private static boolean isReady(Upgrade upgrade) {
    return Conditions.isTrue(upgrade.getStatus().conditions(), ConditionTypes.READY);
  }

  private void printPause(UpgradeProgressStatus status) {
    Optional.ofNullable(status.pauseMillis())
        .ifPresent(millis ->
            change.print(String.format(Locale.ROOT, "Writes paused for %.1f s.", millis / 1000.0)));
  }

  private static String statusCommand(Upgrade upgrade) {
    return "kubectl get upgrade %s -o wide".formatted(upgrade.getMetadata().getName());
  }

  private String command(String options) {
    return "upm upgrade %s -n %s %s"
        .formatted(name, change.runner().cluster().namespace(), options);
  }

  OnlineUpgradePlanner planner() {
    return new OnlineUpgradePlanner(change.planner(change.read(name)));
  }
}
