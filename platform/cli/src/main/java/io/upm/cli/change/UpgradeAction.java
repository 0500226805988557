package io.upm.cli.change;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.DurationText;
import io.upm.operations.NamespaceReader;
import io.upm.operations.operation.ActionCall;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.SetChangeProgress;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.TargetReader;
import io.upm.operations.operation.UpgradeCheck;
import io.upm.operations.operation.WaitMessages;
import io.upm.operations.planner.LifecyclePlanner;
import io.upm.operations.planner.OnlineUpgradePlanner;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.UpgradePlanner;
import io.upm.spi.action.UpgradeActions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Runs the steps of {@code upm upgrade}. Each one plans with the set as it is at that time. */
record UpgradeAction(SetChange change, String name, String version, Optional<String> image) {
  /** A runtime that works answers within a second. */
  private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(1);

  /** Returns the exit code. */
  int checkOnly(boolean consents) throws InterruptedException {
    UpgradeCheck check = check();
    UpgradePlanner planner = planner();
    change.print(planner.describeWayBack(check));
    OperationPlan plan = planner.upgrade(Instant.now());
    plan.warnings().forEach(warning -> change.print("Warning: " + warning));
    if (new OnlineUpgradePlanner(change.planner(change.read(name))).needsPreparation(version)) {
      change.print(
          "upm upgrade prepares this version by itself: online, or in place with --offline.");
    } else {
      try {
        validate(plan);
      } catch (CliException refusal) {
        change.print("Warning: The upgrade can't start yet. In a dry run, " + refusal.getMessage());
      }
    }
    if (check.needsConsent() && !consents) {
      change.print("Set spec.backup first, or add --yes to upgrade without a backup.");
      return ExitCodes.NEEDS_CONSENT;
    }
    return ExitCodes.OK;
  }

  /** Changes the spec only after a dry run and the check, and waits for the rollout. */
  void checkAndUpgrade() throws InterruptedException {
    UpgradePlanner before = planner();
    OperationPlan plan = before.upgrade(Instant.now());
    validate(plan);
    if (before.needsCheck()) {
      // A question should not have to wait for the check.
      change.runner().present(plan);
      UpgradeCheck check = check();
      UpgradePlanner after = planner();
      if (check.irreversible() && !check.needsConsent()) {
        change.print(after.describeWayBack(check));
      }
      plan = after.upgradeAfter(check, Instant.now());
    }
    change.awaitAndReport(send(before, plan));
    if (before.needsCheck()) {
      SetChangeProgress.backupNotice(change.read(name)).ifPresent(change::print);
    }
  }

  /** Runs the engine's preparation on the primary, and waits until its Unit reports that. */
  void prepare(Map<String, String> parameters) throws InterruptedException {
    NamespaceReader cluster = change.runner().cluster();
    ObjectNode values = JsonNodeFactory.instance.objectNode();
    parameters.forEach(values::put);
    Target target = new TargetReader(cluster.client(), cluster.namespace()).find(name);
    GrpcCall planned =
        ActionCall.of(
            target.preferredUnit(),
            new ActionCall.Request(
                UpgradeActions.PREPARE,
                values.put(UpgradeActions.VERSION, version),
                /* secret= */ Optional.empty(),
                /* stopEngine= */ false));
    String call =
        change
            .runner()
            .create(
                LifecyclePlanner.runAction(target, planned, /* destructive= */ false),
                GrpcCall.class)
            .getMetadata()
            .getName();
    GrpcCallStatus status =
        change
            .await(
                "kubectl get grpccall " + call,
                () -> ActionCall.checkProgress(cluster.require(GrpcCall.class, call)))
            .getStatus();
    if (status.phase() != GrpcCallStatus.Phase.SUCCEEDED) {
      throw new CliException(
          ExitCodes.FAILURE,
          "nothing was changed, because the preparation has failed: " + status.message());
    }
    change.await(
        "upm status " + name,
        () ->
            new Poller.Result<>(
                true,
                new OnlineUpgradePlanner(planner().sets()).isPreparedFor(version),
                "preparing " + name));
  }

  /** Leaves the check to the runtime. Consent never replaces a backup that the set can take. */
  void start(boolean consents) {
    UpgradePlanner planner = planner();
    send(
        planner,
        consents && planner.sets().set().getSpec().backup() == null
            ? planner.upgradeWithoutBackup(Instant.now())
            : planner.upgrade(Instant.now()));
  }

  /** Returns the name of the set whose spec has the version. */
  private String send(UpgradePlanner planner, OperationPlan plan) {
    run(plan);
    UnitSet set = planner.sets().set();
    String current = set.effectiveSpec().version();
    String setName = set.getMetadata().getName();
    if (!current.equals(version)) {
      change.print("upgrading %s from %s to %s".formatted(setName, current, version));
    } else if (planner.needsCheck()) {
      change.print("rolling out version %s to %s".formatted(version, setName));
    } else {
      change.print("%s already has version %s in its spec".formatted(setName, version));
    }
    return plan.writes().getFirst().name();
  }

  /**
   * Runs the check, and prints what it has noticed.
   *
   * @throws CliException unless it passes
   */
  private UpgradeCheck check() throws InterruptedException {
    run(planner().check(UUID.randomUUID().toString()));
    Instant start = Instant.now();
    UpgradeCheck check = change.awaitUntilTimeout(() -> checkProgress(start));
    if (!check.hasEnded()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "nothing was changed, because the check of version %s has not ended in time. Try again with a longer --timeout"
              .formatted(version));
    }
    if (check.state() == UpgradeCheck.State.FAILED) {
      throw new CliException(
          ExitCodes.FAILURE,
          "nothing was changed, because the check of version %s has failed: %s"
              .formatted(version, check.message()));
    }
    change.print(
        "The check of version %s has passed after %s."
            .formatted(version, DurationText.format(Duration.between(start, Instant.now()))));
    if (!check.message().isEmpty()) {
      change.print("Note: " + check.message());
    }
    return check;
  }

  private Poller.Result<UpgradeCheck> checkProgress(Instant start) {
    UpgradeCheck check = planner().checkProgress();
    if (check.state() == UpgradeCheck.State.PENDING
        && start.plus(ANSWER_TIMEOUT).isBefore(Instant.now())) {
      throw new CliException(
          ExitCodes.FAILURE,
          "nothing was changed, because the UPM runtime has not started the check. It is not running, or it or its CRDs are older than this tool. To see its version, run: upm version");
    }
    return new Poller.Result<>(
        check,
        check.hasEnded(),
        check.hasEnded() ? "" : WaitMessages.checking(version, check.message()));
  }

  private void validate(OperationPlan plan) {
    admitted(() -> plan.writes().forEach(change.runner()::sendAsDryRun));
  }

  private void run(OperationPlan plan) {
    admitted(() -> change.runner().run(plan));
  }

  private static void admitted(Runnable request) {
    try {
      request.run();
    } catch (KubernetesClientException e) {
      SetChange.requireAdmitted(e);
      throw e;
    }
  }

  private UpgradePlanner planner() {
    return new UpgradePlanner(change.planner(change.read(name)), version, image);
  }
}
