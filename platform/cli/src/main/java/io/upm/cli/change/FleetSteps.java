package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.FailoverRecord;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.SetSelector;
import io.upm.operations.NamespaceReader;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.fleet.FleetChange;
import io.upm.operations.fleet.FleetMember;
import io.upm.operations.fleet.FleetPlan;
import io.upm.operations.fleet.FleetSelection;
import io.upm.operations.fleet.FleetUpgrade;
import io.upm.operations.fleet.MemberObservation;
import io.upm.operations.fleet.MemberProgress;
import io.upm.operations.fleet.MemberProgress.Phase;
import io.upm.operations.operation.SetChangeProgress;
import io.upm.operations.operation.UpgradeCheck;
import io.upm.operations.operation.WaitMessages;
import io.upm.operations.plan.Risk;
import io.upm.operations.planner.KnownEngine;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.SetPlanner;
import io.upm.operations.planner.UpgradePlanner;
import io.upm.operations.status.ClusterReader;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Reads and writes for one set of a fleet. No step waits or asks, and each can be repeated after an
 * error of the API server.
 */
record FleetSteps(
    KubernetesClient client,
    CommandSpec command,
    SetSelector selector,
    FleetChange change,
    Function<UnitSet, Optional<KnownEngine>> engines) {
  private static final int HTTP_UNPROCESSABLE = 422;
  private static final Set<Integer> REJECTIONS =
      Set.of(
          HttpURLConnection.HTTP_BAD_REQUEST, HttpURLConnection.HTTP_FORBIDDEN, HTTP_UNPROCESSABLE);

  /** The result of a set's dry run. */
  record Preview(UnitSet set, Optional<String> refusal, List<String> warnings) {}

  /** Plans the change, and has the API server validate it. */
  Preview preview(UnitSet set) {
    try {
      OperationPlan plan = change.plan(planner(set), Instant.now());
      Optional<String> refusal = refusalOf(plan);
      if (refusal.isEmpty()) {
        plan.writes().forEach(runner(set)::sendAsDryRun);
      }
      return new Preview(
          set,
          refusal,
          Stream.concat(plan.warnings().stream(), plan.risks().stream().map(Risk::message))
              .toList());
    } catch (ViewException e) {
      return new Preview(set, Optional.ofNullable(e.getMessage()), List.of());
    } catch (KubernetesClientException e) {
      // The set has changed since it was listed. It is planned again in its turn.
      return e.getCode() == HttpURLConnection.HTTP_CONFLICT
          ? new Preview(set, Optional.empty(), List.of())
          : new Preview(set, Optional.of(rejection(e).orElseThrow(() -> e)), List.of());
    }
  }

  /**
   * Takes the next step of a set.
   *
   * @param listed the set as it was when the command began
   */
  MemberProgress advance(UnitSet listed, MemberProgress progress, Instant now, Duration timeout) {
    try {
      return progress.phase() == Phase.STARTING || progress.phase() == Phase.CHECKING
          ? request(listed, progress, now, timeout)
          : observe(listed, progress, now, timeout);
    } catch (ViewException e) {
      return progress.enter(Phase.FAILED, String.valueOf(e.getMessage()), now);
    } catch (KubernetesClientException e) {
      return rejection(e)
          .map(reason -> progress.enter(Phase.FAILED, reason, now))
          .orElseGet(
              () -> progress.keepWaiting("A request has failed: " + e.getMessage(), now, timeout));
    }
  }

  /** Hours may have passed since the plan, so the set is selected and judged again. */
  private MemberProgress request(
      UnitSet listed, MemberProgress progress, Instant now, Duration timeout) {
    FleetSelection selection = selector.reselect(client, listed);
    if (selection.sets().isEmpty()) {
      return progress.enter(Phase.SKIPPED, "It was deleted, or is no longer selected.", now);
    }
    UnitSet set = selection.sets().getFirst();
    Optional<String> reason = FleetPlan.skipReason(selection, change, set);
    if (reason.isPresent()) {
      return progress.enter(Phase.SKIPPED, reason.get(), now);
    }
    if (change.isRequestedOf(set)) {
      return progress.enter(Phase.ROLLING_OUT, /* reason= */ "", now);
    }
    if (!(change instanceof FleetUpgrade upgrade)) {
      return send(set, /* note= */ "", progress, now);
    }
    if (progress.phase() == Phase.STARTING) {
      upgrade
          .planner(planner(set))
          .check(UUID.randomUUID().toString())
          .writes()
          .forEach(runner(set)::send);
      return progress.enter(Phase.CHECKING, /* reason= */ "", now);
    }
    return upgradeIfChecked(upgrade, set, progress, now, timeout);
  }

  private MemberProgress upgradeIfChecked(
      FleetUpgrade upgrade, UnitSet set, MemberProgress progress, Instant now, Duration timeout) {
    UpgradePlanner planner = upgrade.planner(planner(set));
    UpgradeCheck check = planner.checkProgress();
    return switch (check.state()) {
      case PENDING ->
          progress.keepWaiting("The UPM runtime has not started the check.", now, timeout);
      case CHECKING ->
          progress.keepWaiting(
              WaitMessages.checking(upgrade.version(), check.message()), now, timeout);
      case FAILED ->
          progress.enter(
              Phase.FAILED,
              "The check of version %s has failed: %s"
                  .formatted(upgrade.version(), check.message()),
              now);
      case PASSED ->
          upgrade
              .missingConsent(set, check)
              .map(reason -> progress.enter(Phase.NEEDS_CONSENT, reason, now))
              .orElseGet(() -> send(set, noteOf(planner, check), progress, now));
    };
  }

  /** Returns what the check has noticed. */
  private static String noteOf(UpgradePlanner planner, UpgradeCheck check) {
    return ((check.irreversible() ? planner.describeWayBack(check) : "") + " " + check.message())
        .strip();
  }

  private MemberProgress send(UnitSet set, String note, MemberProgress progress, Instant now) {
    OperationPlan plan = change.plan(planner(set), Instant.now());
    Optional<String> refusal = refusalOf(plan);
    if (refusal.isPresent()) {
      return progress.enter(Phase.SKIPPED, refusal.get(), now);
    }
    plan.writes().forEach(runner(set)::send);
    return progress.enter(Phase.ROLLING_OUT, note, now);
  }

  private MemberProgress observe(
      UnitSet listed, MemberProgress progress, Instant now, Duration timeout) {
    Snapshot snapshot = read(listed);
    if (snapshot.set().filter(set -> isSame(set, listed) && !set.isMarkedForDeletion()).isEmpty()) {
      return progress.enter(Phase.SKIPPED, "It was deleted.", now);
    }
    List<FailoverRecord> records =
        snapshot.topologies().stream()
            .map(topology -> Map.of(Names.LABEL_TOPOLOGY, topology.getMetadata().getName()))
            .flatMap(labels ->
                NamespaceReader.ifReadable(() -> cluster(listed).list(FailoverRecord.class, labels))
                    .stream())
            .flatMap(List::stream)
            .toList();
    return progress.observe(MemberObservation.of(snapshot, records, change), now, timeout);
  }

  /** Returns why a set that has passed is not healthy any more. */
  Optional<String> relapse(UnitSet listed) {
    return cluster(listed)
        .find(UnitSet.class, listed.getMetadata().getName())
        .filter(set -> isSame(set, listed))
        .flatMap(FleetPlan::relapse);
  }

  /** Says what the user can do about a set that has failed. */
  List<String> advice(UnitSet listed) {
    var lines = new ArrayList<String>();
    lines.add("To see its state, run: " + FleetMember.of(listed).command("status"));
    Snapshot now;
    try {
      now = read(listed);
    } catch (KubernetesClientException e) {
      // The report of the failure matters more, and may be about this very error.
      return lines;
    }
    Optional<UnitSet> changed = now.set().filter(change::isRequestedOf);
    if (changed.isEmpty()) {
      lines.add("Its spec doesn't have the change, so there is nothing to revert.");
      return lines;
    }
    change
        .revertCommand(listed, now)
        .ifPresent(revert -> lines.add("To revert it, run: " + revert));
    changed
        .filter(_ -> change instanceof FleetUpgrade)
        .flatMap(SetChangeProgress::backupNotice)
        .ifPresent(lines::add);
    return lines;
  }

  /** A fleet overrides no refusal, even with --yes. */
  private static Optional<String> refusalOf(OperationPlan plan) {
    return plan.refusals().stream().map(OperationPlan.Refusal::message).findFirst();
  }

  /** Returns empty if the request may succeed when it is repeated. */
  private static Optional<String> rejection(KubernetesClientException e) {
    try {
      SetChange.requireAdmitted(e);
    } catch (CliException refusal) {
      return Optional.ofNullable(refusal.getMessage());
    }
    return Optional.ofNullable(e.getStatus())
        .filter(_ -> REJECTIONS.contains(e.getCode()))
        .map(status -> "The cluster has rejected the request: " + status.getMessage());
  }

  private static boolean isSame(UnitSet set, UnitSet other) {
    return set.getMetadata().getUid().equals(other.getMetadata().getUid());
  }

  private Snapshot read(UnitSet set) {
    return new ClusterReader(client)
        .read(set.getMetadata().getNamespace(), set.getMetadata().getName());
  }

  private SetPlanner planner(UnitSet set) {
    return new SetPlanner(cluster(set), set, engines);
  }

  private NamespaceReader cluster(UnitSet set) {
    return new NamespaceReader(client, set.getMetadata().getNamespace());
  }

  private PlanRunner runner(UnitSet set) {
    return new PlanRunner(client, set.getMetadata().getNamespace(), command);
  }
}
