package io.upm.operations.planner;

import io.upm.api.Backup;
import io.upm.api.CloneSpec;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.operations.catalog.CatalogCodec;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A choice of a Clone that its source can't satisfy. The tool, the hub and the runtime share these
 * checks.
 *
 * @param field its name in the spec, which is also that of the tool's option
 */
public record CloneObstacle(String field, String message) {
  /**
   * Returns why a source can't be copied in this way, as far as that shows without an attempt.
   *
   * @param hasBackup whether the source has a Backup of that name
   */
  public static Optional<CloneObstacle> find(
      UnitSet source,
      @Nullable String until,
      @Nullable String backup,
      CloneSpec.@Nullable Method via,
      Predicate<String> hasBackup) {
    String name = source.getMetadata().getName();
    if (backup != null && !hasBackup.test(backup)) {
      return Optional.of(
          new CloneObstacle("backup", "%s has no Backup %s.".formatted(name, backup)));
    }
    if (source.getSpec().backup() != null) {
      return Optional.empty();
    }
    if (until != null) {
      return Optional.of(
          new CloneObstacle(
              "until",
              "%s has no scheduled backups. A clone of an earlier time needs their archived logs."
                  .formatted(name)));
    }
    return Optional.of(
            new CloneObstacle(
                "via",
                "%s has no scheduled backups, so the bucket has nothing to restore."
                    .formatted(name)))
        .filter(_ -> via == CloneSpec.Method.BUCKET && backup == null);
  }

  /** A source that doesn't run can't extend its archive to a later time. */
  public static Optional<CloneObstacle> ofHibernation(UnitSet source, Instant until) {
    return Optional.ofNullable(source.getStatus())
        .filter(_ -> source.getSpec().hibernate())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.READY))
        .filter(ready -> Conditions.FALSE.equals(ready.getStatus()))
        .map(ready -> Instant.parse(ready.getLastTransitionTime()))
        .filter(until::isAfter)
        .map(since ->
            new CloneObstacle(
                "until",
                "%s is hibernated, and its archived logs end before %s. Choose a time before its last commit, or the present to get all that is archived."
                    .formatted(source.getMetadata().getName(), since)));
  }

  /** Without scheduled backups, the present state comes from a new snapshot or backup. */
  static Optional<String> ofStoppedSource(UnitSet source) {
    return Optional.of(
            "%s is hibernated, and has no scheduled backups to copy. Start it first."
                .formatted(source.getMetadata().getName()))
        .filter(_ -> source.getSpec().hibernate() && source.getSpec().backup() == null);
  }

  /** After the cutover of an online upgrade, only the copy is sure to have all commits. */
  public static Optional<String> ofMovedWrites(UnitSet source) {
    return Optional.ofNullable(
            source.getMetadata().getAnnotations().get(Names.ANNOTATION_WRITES_MOVED_TO))
        .map(writer ->
            "%s is read-only in an online upgrade, and may lack commits. Clone %s instead."
                .formatted(source.getMetadata().getName(), writer));
  }

  /** Returns the test for {@link #find} that asks the API server. */
  public static Predicate<String> backupsIn(NamespaceReader cluster, UnitSet source) {
    return backup ->
        cluster
            .find(Backup.class, backup)
            .filter(one -> CatalogCodec.setOf(one).equals(source.getMetadata().getName()))
            .isPresent();
  }
}
