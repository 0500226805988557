package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.api.UpgradeRequest;
import io.upm.api.UpgradeStatus;
import io.upm.api.UpgradeStatus.Phase;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.RefusableWrites;
import io.upm.runtime.unitset.UpgradeCheckObjects.PodSize;
import io.upm.spi.Problem;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps that {@link DecideUpgrade} needs, for the spec's upgrade and for a check that a
 * user has requested. Their objects are read directly and polled, because few sets have any.
 */
final class UpgradeGate {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration BACKUP_POLL_INTERVAL = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final Applier applier;

  /** Whether a set may have check Units, by its UID. Its status answers that after a restart. */
  private final Map<String, Boolean> mayHaveCheckUnits = new ConcurrentHashMap<>();

  /**
   * The result for one reconciliation.
   *
   * @param upgrade the next {@code status.upgrade}
   * @param requested the next {@code status.upgradeCheck}
   */
  record Outcome(
      Optional<RolloutHold> hold,
      Optional<UpgradeStatus> upgrade,
      Optional<UpgradeStatus> requested,
      Optional<Duration> recheck) {
    static final Outcome NONE =
        new Outcome(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  UpgradeGate(KubernetesClient client) {
    this.client = client;
    this.applier = new Applier(client, SetActor.FIELD_MANAGER);
  }

  /**
   * @param decision what would happen without this gate
   * @param waitsForGroup whether another set of its cluster has to be upgraded first
   * @param observeWith returns the set as it would be with a requested version and image
   */
  Outcome reconcile(
      ObservedSet view,
      SetDecision decision,
      BooleanSupplier waitsForGroup,
      Function<UpgradeRequest, ObservedSet> observeWith) {
    var steps = new LiveSteps();
    Optional<UnitSetStatus> last = Optional.ofNullable(view.set().getStatus());
    Optional<UpgradeStatus> requested =
        answerRequest(view, last.map(UnitSetStatus::upgradeCheck), observeWith, steps);
    Optional<UpgradeStatus> upgrade = last.map(UnitSetStatus::upgrade);
    Optional<RolloutHold> hold = Optional.empty();
    Optional<UpgradeTarget> target = targetOfSpec(view, decision);
    if (target.isPresent()) {
      var decide = new DecideUpgrade(target.get(), steps);
      boolean isDue = isDue(target.get(), decision) && !waitsForGroup.getAsBoolean();
      upgrade = Optional.of(decide.onSpec(upgrade, requested, isDue));
      hold = decide.hold(upgrade.get());
    } else if (!decision.isHalted()) {
      upgrade = DecideUpgrade.atRest(upgrade, view);
    }
    deleteCheckUnits(view.set(), steps.checkUnits);
    Optional<Duration> retry =
        upgrade
            .filter(one -> one.phase() == Phase.FAILED)
            .map(_ -> DecideUpgrade.RETRY_INTERVAL.dividedBy(5));
    return new Outcome(
        hold, upgrade, requested, Optional.ofNullable(steps.recheck).or(() -> retry));
  }

  void forget(UnitSet set) {
    mayHaveCheckUnits.remove(set.getMetadata().getUid());
  }

  private static Optional<UpgradeTarget> targetOfSpec(ObservedSet view, SetDecision decision) {
    var names = new HashSet<>(decision.rollout().remaining());
    decision.rollout().updateNow().stream()
        .map(ordinal -> Names.unit(view.set().getMetadata().getName(), ordinal))
        .forEach(names::add);
    return !names.isEmpty() && SetPlanning.plan(view) instanceof SetValidation.Verdict.Valid valid
        ? Optional.of(UpgradeTarget.of(view, valid.plan(), names::contains))
            .filter(target -> !target.units().isEmpty())
        : Optional.empty();
  }

  private static boolean isDue(UpgradeTarget target, SetDecision decision) {
    return decision.rollout().steppingDown().isPresent()
        || target.units().stream()
            .map(UnitLabels::ordinal)
            .anyMatch(decision.rollout().updateNow()::contains);
  }

  /** The last result stays when the request is removed, so that the rollout can use it. */
  private static Optional<UpgradeStatus> answerRequest(
      ObservedSet view,
      Optional<UpgradeStatus> last,
      Function<UpgradeRequest, ObservedSet> observeWith,
      LiveSteps steps) {
    Optional<UpgradeStatus> finished = last.filter(one -> one.phase() != Phase.CHECKING);
    UpgradeRequest request = UpgradeRequest.of(view.set()).orElse(null);
    if (request == null || finished.filter(one -> request.id().equals(one.request())).isPresent()) {
      return finished;
    }
    String id = request.id();
    ObservedSet upgraded = observeWith.apply(request);
    return Optional.of(
        switch (SetPlanning.planAsIfPrepared(upgraded)) {
          case SetValidation.Verdict.Valid valid ->
              new DecideUpgrade(UpgradeTarget.of(upgraded, valid.plan(), _ -> true), steps)
                  .onRequest(id);
          case SetValidation.Verdict.Invalid invalid ->
              new UpgradeStatus(
                  upgraded.set().getSpec().version(),
                  request.image(),
                  /* inputs= */ null,
                  id,
                  Phase.FAILED,
                  invalid.problems().stream()
                      .map(Problem::sentence)
                      .collect(Collectors.joining("; ")),
                  Conditions.time(view.now()),
                  /* irreversible= */ false,
                  /* backup= */ null);
        });
  }

  /** Deletes the check Units that no attempt needs any more. */
  private void deleteCheckUnits(UnitSet set, Set<String> needed) {
    String uid = set.getMetadata().getUid();
    UnitSetStatus status = set.getStatus();
    boolean hasStatus =
        status != null && (status.upgrade() != null || status.upgradeCheck() != null);
    if (needed.isEmpty() && !mayHaveCheckUnits.getOrDefault(uid, hasStatus)) {
      return;
    }
    mayHaveCheckUnits.put(uid, true);
    client
        .resources(Unit.class)
        .inNamespace(set.getMetadata().getNamespace())
        .withLabel(Names.LABEL_CHECK_OF, set.getMetadata().getName())
        .list()
        .getItems()
        .stream()
        .filter(unit -> !needed.contains(unit.getMetadata().getName()))
        .forEach(unit -> client.resource(unit).delete());
    mayHaveCheckUnits.put(uid, !needed.isEmpty());
  }

  /** The steps of one reconciliation. It remembers which objects they have used. */
  private final class LiveSteps implements DecideUpgrade.Steps {
    private final Set<String> checkUnits = new HashSet<>();
    private @Nullable Duration recheck;

    /** The Units stay until the next reconciliation, so that a lost status repeats no check. */
    @Override
    public UpgradeCheckResult check(UpgradeCheckObjects objects) {
      recheck = POLL_INTERVAL;
      var writes = new RefusableWrites();
      List<Unit> units = checkUnits(objects, PodSize.SMALL, writes);
      if (units.stream().anyMatch(UpgradeCheckResult::isPodRefused)) {
        units = checkUnits(objects, PodSize.LIKE_UNIT, writes);
      }
      List<GrpcCall> calls =
          objects.calls().stream().map(call -> findOrCreate(call, writes)).toList();
      return writes.failures().isEmpty()
          ? UpgradeCheckResult.of(units, calls)
          : new UpgradeCheckResult(
              Phase.FAILED, Conditions.withoutPeriod(writes.failures().getFirst()));
    }

    @Override
    public Optional<BackupStatus> backUp(Backup backup) {
      recheck = Objects.requireNonNullElse(recheck, BACKUP_POLL_INTERVAL);
      Backup live = client.resource(backup).get();
      return Optional.ofNullable(
          (live == null ? client.resource(backup).create() : live).getStatus());
    }

    private List<Unit> checkUnits(
        UpgradeCheckObjects objects, PodSize size, RefusableWrites writes) {
      List<Unit> units =
          objects.checkUnits(size).stream().map(unit -> findOrCreate(unit, writes)).toList();
      units.forEach(unit -> checkUnits.add(unit.getMetadata().getName()));
      return units;
    }

    private <T extends HasMetadata> T findOrCreate(T desired, RefusableWrites writes) {
      T live = client.resource(desired).get();
      if (live == null) {
        writes.run(
            "the %s \"%s\"".formatted(desired.getKind(), desired.getMetadata().getName()),
            () -> applier.create(desired));
      }
      return live == null ? desired : live;
    }
  }
}
