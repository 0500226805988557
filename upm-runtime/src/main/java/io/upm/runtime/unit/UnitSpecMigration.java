package io.upm.runtime.unit;

import static io.upm.api.Names.ANNOTATION_DEFAULT_PARAMETERS;
import static io.upm.api.Names.ANNOTATION_STANDBY_OF;
import static io.upm.api.Names.ANNOTATION_STORAGE_POLICY;

import io.upm.api.RevisedDefaultSpec;
import io.upm.api.StandbyOfSpec;
import io.upm.api.StoragePolicySpec;
import io.upm.api.Unit;
import io.upm.api.UnitSpec;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.JsonAnnotations;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Opens a Unit from UPM 0.4.0 or earlier, which has three fields of its spec in JSON annotations.
 * Its set stores the fields when it applies the Unit next. Has no side effects.
 *
 * <p>That write removes the annotation of the storage policy. The other two stay for as long as UPM
 * can be rolled back to 0.4.0, whose Unit reconciler doesn't wait for the set. Without them, it
 * would configure a standby as a normal unit, and its set would lose the recorded parameters.
 *
 * <p>After a rollback, 0.4.0 preserves the fields while they become outdated. So an annotation
 * overrides its field, and on a set's Unit a missing {@code standby-of} does too.
 */
public final class UnitSpecMigration {
  private record Revisions(List<RevisedDefaultSpec> revisions) {
    Revisions {
      revisions = List.copyOf(revisions);
    }
  }

  private UnitSpecMigration() {}

  static Optional<StandbyOfSpec> standbyOf(Unit unit) {
    return JsonAnnotations.read(unit, ANNOTATION_STANDBY_OF, StandbyOfSpec.class)
        .or(() ->
            Optional.ofNullable(unit.getSpec().standbyOf()).filter(_ -> !hasLeftStandby(unit)));
  }

  /** Whether 0.4.0 has applied the Unit without the annotation, and preserved the field. */
  private static boolean hasLeftStandby(Unit unit) {
    return Applier.hasApplied(unit)
        && !unit.getMetadata().getAnnotations().containsKey(ANNOTATION_STANDBY_OF);
  }

  static Optional<StoragePolicySpec> storagePolicy(Unit unit) {
    return JsonAnnotations.read(unit, ANNOTATION_STORAGE_POLICY, StoragePolicySpec.class)
        .or(() -> Optional.ofNullable(unit.getSpec().storagePolicy()));
  }

  public static List<RevisedDefaultSpec> revisedDefaults(Unit unit) {
    return JsonAnnotations.read(unit, ANNOTATION_DEFAULT_PARAMETERS, Revisions.class)
        .map(Revisions::revisions)
        .orElse(unit.getSpec().revisedDefaults());
  }

  /** Repeats the fields of a desired Unit in the annotations that stay. */
  public static void annotateForRollback(Unit desired) {
    UnitSpec spec = desired.getSpec();
    Map<String, String> annotations = desired.getMetadata().getAnnotations();
    Optional.ofNullable(spec.standbyOf())
        .ifPresent(field -> annotations.put(ANNOTATION_STANDBY_OF, JsonAnnotations.write(field)));
    if (!spec.revisedDefaults().isEmpty()) {
      annotations.put(
          ANNOTATION_DEFAULT_PARAMETERS,
          JsonAnnotations.write(new Revisions(spec.revisedDefaults())));
    }
  }
}
