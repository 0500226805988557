package io.upm.operations.operation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.operations.status.UnitSetRole;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The annotations of a UnitSet that is being moved, or was moved. Whoever starts such a set removes
 * them first, which ends the move. It does no I/O.
 *
 * @param target {@code CLUSTER/PROJECT}
 * @param finalPosition the end of the set's log archive. It is absent until the set hibernates, and
 *     after any later change of its spec, because the set may have run since
 */
public record MoveMark(String target, Optional<String> finalPosition) {
  public static Optional<MoveMark> of(UnitSet set) {
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    boolean unchanged =
        set.getSpec().hibernate()
            && String.valueOf(set.getMetadata().getGeneration())
                .equals(annotations.get(Names.ANNOTATION_MOVED_GENERATION));
    return Optional.ofNullable(annotations.get(Names.ANNOTATION_MOVED_TO))
        .map(target ->
            new MoveMark(
                target,
                Optional.ofNullable(annotations.get(Names.ANNOTATION_MOVED_POSITION))
                    .filter(_ -> unchanged)));
  }

  /** Returns the patch that marks a set as being moved. */
  public static ObjectNode beginning(String target) {
    return patch(target, null, null);
  }

  /** Returns the patch that hibernates a set, and records the end of its log archive. */
  public static ObjectNode completion(UnitSet set, String target, String finalPosition) {
    long generation = set.getMetadata().getGeneration() + (set.getSpec().hibernate() ? 0 : 1);
    return patch(target, finalPosition, String.valueOf(generation))
        .setAll(Patches.hibernation(true));
  }

  /** Returns the patch that removes the mark. */
  public static ObjectNode removal() {
    return patch(null, null, null);
  }

  private static ObjectNode patch(
      @Nullable String target, @Nullable String position, @Nullable String generation) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch
        .putObject("metadata")
        .putObject("annotations")
        .put(Names.ANNOTATION_MOVED_TO, target)
        .put(Names.ANNOTATION_MOVED_POSITION, position)
        .put(Names.ANNOTATION_MOVED_GENERATION, generation);
    return patch;
  }

  /** Returns what the user must know before starting the set. */
  public String startWarning(UnitSet source) {
    String set = source.getMetadata().getName();
    if (startsAsStandby(source)) {
      return "%s was moved to %s. It starts as a read-only standby of that database."
          .formatted(set, target);
    }
    return ("%1$s was stopped in order to move it to %2$s. Starting it ends that move. If %1$s exists"
            + " in %2$s, hibernate or delete it first, or both will accept writes. Writes that it"
            + " has accepted are not copied back.")
        .formatted(set, target);
  }

  /** Only a move by restore records a position, and its source has never handed over. */
  public static boolean startsAsStandby(UnitSet set) {
    return set.getSpec().hibernate()
        && set.getSpec().standbyOf() != null
        && !new UnitSetRole(set).isOrBecomesDetached()
        && !set.getMetadata().getAnnotations().containsKey(Names.ANNOTATION_MOVED_POSITION);
  }
}
