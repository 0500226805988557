package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Condition;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Reasons;
import io.upm.api.SharedPodTemplate;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.runtime.validation.MaintenanceWindow;
import io.upm.runtime.validation.PodRules;
import io.upm.spi.Problem;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes changed SharedPodTemplates to their UnitSets in batches. A batch starts only when all sets
 * of the previous one are ready again, so a set that doesn't come back halts the rollout. Such a
 * set gets further changes at once, so that a revert heals it.
 *
 * <p>The batch is in the leader's memory. The next leader reads it from the sets' conditions.
 */
final class TemplateRollout {
  private static final String UPDATING = "Updating";
  private static final int DEFAULT_BATCH_SIZE = 2;

  private final Consumer<ResourceID> reconcileSet;
  private Supplier<List<UnitSet>> sets = List::of;

  /** Empty if the CRD isn't installed. */
  private Optional<Supplier<List<SharedPodTemplate>>> templates = Optional.empty();

  private final Map<ResourceID, SetProgress> progress = new HashMap<>();
  private final Set<ResourceID> updating = new HashSet<>();
  private int startedInBatch;
  private boolean hasReadConditions;

  /**
   * What a set's last reconciliation found.
   *
   * @param awaited what its Pods wait for; empty if they match the templates
   * @param halts whether it was updated, and needs the user's attention now
   */
  record SetProgress(SharedTemplates assigned, String awaited, boolean halts) {}

  TemplateRollout(Consumer<ResourceID> reconcileSet) {
    this.reconcileSet = reconcileSet;
  }

  synchronized void watchSets(Supplier<List<UnitSet>> cache) {
    sets = cache;
  }

  synchronized void watchTemplates(Supplier<List<SharedPodTemplate>> cache) {
    templates = Optional.of(cache);
  }

  /**
   * Returns the templates that a set's Pods get now, and adds it to the batch if it is its turn.
   */
  synchronized SharedTemplates choose(ObservedSet view) {
    readConditionsOnce();
    if (templates.isEmpty()) {
      return view.sharedTemplates();
    }
    ResourceID id = ResourceID.fromResource(view.set());
    List<SharedPodTemplate> relevant =
        templates.get().get().stream()
            .filter(one ->
                SharedTemplates.selects(one, view.set())
                    || view.sharedTemplates().pods().containsKey(one.getMetadata().getName()))
            .toList();
    SharedTemplates desired =
        SharedTemplates.selecting(
            view.set(), relevant.stream().filter(one -> problemOf(one).isEmpty()).toList());
    boolean changes = !view.units().isEmpty() && !desired.sameAs(view.sharedTemplates());
    Optional<String> obstacle = changes ? findObstacle(view, relevant) : Optional.empty();
    if (changes && obstacle.isEmpty() && !isDownWithTemplates(view) && updating.add(id)) {
      startedInBatch++;
    }
    SharedTemplates assigned = obstacle.isEmpty() ? desired : view.sharedTemplates();
    progress.put(id, new SetProgress(assigned, obstacle.orElse(""), /* halts= */ false));
    return assigned;
  }

  private Optional<String> findObstacle(ObservedSet view, List<SharedPodTemplate> relevant) {
    boolean isInBatch = updating.contains(ResourceID.fromResource(view.set()));
    for (SharedPodTemplate template : relevant) {
      boolean isInvalid = problemOf(template).isPresent();
      if (isInvalid || (!isInBatch && Boolean.TRUE.equals(template.getSpec().pause()))) {
        return Optional.of(
            "SharedPodTemplate %s is %s."
                .formatted(template.getMetadata().getName(), isInvalid ? "invalid" : "paused"));
      }
    }
    if (isInBatch || isDownWithTemplates(view)) {
      return Optional.empty();
    }
    if (view.set().getSpec().pause() || !isSettled(view.set().getStatus())) {
      return Optional.of("The set is paused, not ready, or rolling out another change.");
    }
    int batchSize =
        relevant.stream()
            .mapToInt(one ->
                Objects.requireNonNullElse(one.getSpec().maxConcurrentSets(), DEFAULT_BATCH_SIZE))
            .min()
            .orElse(DEFAULT_BATCH_SIZE);
    return MaintenanceWindow.closedUntil(view.set().getSpec(), view.now())
        .map("The set's maintenance window opens at %s."::formatted)
        .or(() ->
            updating.stream()
                .map(TemplateRollout::pathOf)
                .sorted()
                .findFirst()
                .filter(_ -> startedInBatch >= batchSize)
                .map("UnitSet %s must be updated and ready first."::formatted));
  }

  /** Returns the set's status with its condition, and ends its turn if it is ready again. */
  synchronized UnitSetStatus report(ObservedSet view, UnitSetStatus status) {
    ResourceID id = ResourceID.fromResource(view.set());
    SetProgress found = progress.get(id);
    if (found == null) {
      return status;
    }
    if (view.set().getSpec().hibernate() || isSettled(status)) {
      endTurn(id);
    }
    boolean isUpdating = updating.contains(id);
    String awaited = found.awaited();
    Optional<Condition> degraded =
        Conditions.find(status.conditions(), SetConditions.DEGRADED)
            .filter(one -> isUpdating && Conditions.TRUE.equals(one.getStatus()));
    boolean isDeferred = isDeferredMidway(view.set().getStatus(), status);
    if (isUpdating || isDeferred) {
      awaited =
          "The set is being updated: %s."
              .formatted(
                  degraded
                      .or(() -> Conditions.find(status.conditions(), SetConditions.PROGRESSING))
                      .map(Condition::getMessage)
                      .orElse(""));
    }
    progress.put(id, new SetProgress(found.assigned(), awaited, degraded.isPresent()));
    if (awaited.isEmpty() && found.assigned().pods().isEmpty()) {
      return status;
    }
    return SetReport.withCondition(
        view,
        status,
        awaited.isEmpty()
            ? DesiredCondition.is(
                ConditionTypes.SHARED_POD_TEMPLATES,
                "Applied",
                "The set has " + String.join(", ", found.assigned().pods().keySet()) + ".")
            : DesiredCondition.is(
                ConditionTypes.SHARED_POD_TEMPLATES,
                isUpdating ? UPDATING : isDeferred ? Reasons.DEFERRED : "Waiting",
                awaited));
  }

  synchronized void forget(UnitSet set) {
    progress.remove(ResourceID.fromResource(set));
    endTurn(ResourceID.fromResource(set));
  }

  /** Returns the progress of each set that a template selects or that still has it. */
  synchronized Map<String, SetProgress> follow(SharedPodTemplate template) {
    String name = template.getMetadata().getName();
    var affected = new TreeMap<String, SetProgress>();
    for (UnitSet set : sets.get()) {
      ResourceID id = ResourceID.fromResource(set);
      SetProgress found = progress.get(id);
      SharedTemplates desired = SharedTemplates.selecting(set, List.of(template));
      if (found == null
          || (desired.pods().isEmpty() && !found.assigned().pods().containsKey(name))) {
        continue;
      }
      boolean isAssigned = desired.sameAs(found.assigned().only(name));
      String awaited =
          isAssigned
                  && !updating.contains(id)
                  && !isDeferredMidway(set.getStatus(), set.getStatus())
              ? ""
              : found.awaited().isEmpty() ? "The set is being reconciled." : found.awaited();
      affected.put(pathOf(id), new SetProgress(found.assigned(), awaited, found.halts()));
    }
    return affected;
  }

  /** Has all sets reconciled, because a template has changed. */
  void notifySets() {
    List<ResourceID> all;
    synchronized (this) {
      all = List.copyOf(progress.keySet());
    }
    all.forEach(reconcileSet);
  }

  /** Says why no set may get a template. */
  static Optional<String> problemOf(SharedPodTemplate template) {
    return template
        .whyUnreadable()
        .or(() -> PodRules.check(template.getSpec()).stream().findFirst().map(Problem::sentence));
  }

  private void endTurn(ResourceID set) {
    if (updating.remove(set) && updating.isEmpty()) {
      startedInBatch = 0;
      progress.entrySet().stream()
          .filter(entry -> !entry.getValue().awaited().isEmpty())
          .map(Map.Entry::getKey)
          .forEach(reconcileSet);
    }
  }

  private void readConditionsOnce() {
    if (!hasReadConditions) {
      hasReadConditions = true;
      sets.get().stream()
          .filter(set ->
              set.getStatus() != null
                  && !set.isMarkedForDeletion()
                  && hasReason(set.getStatus(), ConditionTypes.SHARED_POD_TEMPLATES, UPDATING))
          .forEach(set -> updating.add(ResourceID.fromResource(set)));
      // The size of the previous leader's batch is unknown, so it counts as full.
      startedInBatch = updating.isEmpty() ? 0 : Short.MAX_VALUE;
    }
  }

  /**
   * Such a set may have been created with a broken template. It has nothing to lose, and needs no
   * turn.
   */
  private static boolean isDownWithTemplates(ObservedSet view) {
    return !view.sharedTemplates().pods().isEmpty()
        && view.units().stream().allMatch(unit -> DeferredRollout.isDown(unit, view.now()));
  }

  /** A maintenance window that closes ends the set's turn, but leaves some of its Pods outdated. */
  private static boolean isDeferredMidway(@Nullable UnitSetStatus previous, UnitSetStatus status) {
    return previous != null
        && hasReason(status, SetConditions.PROGRESSING, Reasons.DEFERRED)
        && (hasReason(previous, ConditionTypes.SHARED_POD_TEMPLATES, UPDATING)
            || hasReason(previous, ConditionTypes.SHARED_POD_TEMPLATES, Reasons.DEFERRED));
  }

  /**
   * With the strategy OnDelete, the user replaces the Pods. A set that was rolled back is ready,
   * but has not got its templates.
   */
  private static boolean isSettled(@Nullable UnitSetStatus status) {
    return status != null
        && Conditions.isTrue(status.conditions(), SetConditions.READY)
        && !(Conditions.isTrue(status.conditions(), SetConditions.DEGRADED)
            && hasReason(status, SetConditions.PROGRESSING, "Halted"))
        && (!Conditions.isTrue(status.conditions(), SetConditions.PROGRESSING)
            || hasReason(status, SetConditions.PROGRESSING, "OnDelete"));
  }

  private static boolean hasReason(UnitSetStatus status, String type, String reason) {
    return Conditions.find(status.conditions(), type)
        .filter(one -> reason.equals(one.getReason()))
        .isPresent();
  }

  private static String pathOf(ResourceID set) {
    return set.getNamespace().orElse("") + "/" + set.getName();
  }
}
