package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.FailedTemplateSpec;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSpec;
import io.upm.api.UpgradeStatus;
import io.upm.operations.Fields;
import io.upm.operations.ViewException;
import io.upm.operations.advice.CommandHints;
import io.upm.operations.advice.ProblemFinder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a rollout that has stopped until the user acts. It does no I/O.
 *
 * <p>A user's answer may be an annotation, which changes no generation. A status from before that
 * answer doesn't count.
 */
public final class HaltedRollout {
  private static final Set<String> REASONS =
      Set.of(
          Reasons.UPGRADE_CHECK_FAILED,
          Reasons.IRREVERSIBLE_UPGRADE,
          Reasons.ROLLED_BACK,
          Reasons.START_FAILED);

  private HaltedRollout() {}

  /** Returns the condition {@code Degraded} of a stopped rollout, even if it is outdated. */
  public static Optional<Condition> lastReported(UnitSet set) {
    return Optional.ofNullable(set.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.DEGRADED))
        .filter(degraded -> Conditions.TRUE.equals(degraded.getStatus()))
        .filter(degraded -> REASONS.contains(Fields.text(degraded.getReason())));
  }

  /**
   * @throws ViewException if the rollout of the current spec has stopped
   */
  static void requireNone(UnitSet set, List<Unit> units) {
    Optional<Condition> halt =
        lastReported(set).filter(one -> isCurrent(set, units, one.getReason()));
    if (halt.isPresent()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "The rollout of %s has stopped. %s"
              .formatted(
                  set.getMetadata().getName(),
                  CommandHints.complete(ProblemFinder.Subject.of(set), halt.get().getMessage())));
    }
  }

  /** Whether this annotation of the set names the version of its spec. */
  private static boolean namesVersion(UnitSet set, String annotation) {
    return set.effectiveSpec().hasVersion(annotation(set, annotation).strip());
  }

  private static boolean isCurrent(UnitSet set, List<Unit> units, String reason) {
    return SetChangeProgress.isObserved(set, set.getStatus().observedGeneration())
        && followsLastRestart(set, units, reason)
        && !isOverridden(set, reason);
  }

  /** A restart makes the runtime try the same spec again. */
  private static boolean followsLastRestart(UnitSet set, List<Unit> units, String reason) {
    String restart = annotation(set, Names.ANNOTATION_RESTART);
    UpgradeStatus upgrade = set.getStatus().upgrade();
    return restart.isEmpty()
        || switch (reason) {
          case Reasons.ROLLED_BACK ->
              units.stream().anyMatch(unit -> restart.equals(restartOfRollback(unit)));
          case Reasons.START_FAILED ->
              units.stream()
                  .filter(unit -> failedStart(unit).isPresent())
                  .map(unit -> unit.getSpec().template().annotations())
                  .anyMatch(template ->
                      SetRollout.includes(
                          template.getOrDefault(Names.ANNOTATION_RESTART, ""), restart));
          default ->
              upgrade == null || !isBefore(Fields.time(upgrade.checkedAt()), Fields.time(restart));
        };
  }

  private static boolean isBefore(@Nullable Instant first, @Nullable Instant second) {
    return first != null && second != null && first.isBefore(second);
  }

  private static String restartOfRollback(Unit unit) {
    return Optional.ofNullable(unit.getSpec())
        .map(UnitSpec::failedTemplate)
        .map(FailedTemplateSpec::restart)
        .orElse("");
  }

  /** Returns why a unit can't start with its current template. */
  static Optional<String> failedStart(Unit unit) {
    return Optional.ofNullable(unit.getStatus())
        .filter(status -> SetChangeProgress.isObserved(unit, status.observedGeneration()))
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.START_FAILED))
        .filter(condition -> Conditions.TRUE.equals(condition.getStatus()))
        .map(Condition::getMessage);
  }

  private static boolean isOverridden(UnitSet set, String reason) {
    UpgradeStatus upgrade = set.getStatus().upgrade();
    boolean hasBackupFailed = upgrade != null && upgrade.backup() != null;
    return switch (reason) {
      case Reasons.IRREVERSIBLE_UPGRADE -> namesVersion(set, Names.ANNOTATION_ALLOW_IRREVERSIBLE);
      case Reasons.UPGRADE_CHECK_FAILED ->
          namesVersion(
              set,
              hasBackupFailed
                  ? Names.ANNOTATION_ALLOW_IRREVERSIBLE
                  : Names.ANNOTATION_SKIP_UPGRADE_CHECK);
      default -> false;
    };
  }

  private static String annotation(HasMetadata object, String key) {
    return object.getMetadata().getAnnotations().getOrDefault(key, "");
  }
}
