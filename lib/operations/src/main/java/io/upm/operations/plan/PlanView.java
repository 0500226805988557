package io.upm.operations.plan;

import java.util.List;

/**
 * The predicted effect of applying manifests. It is also the output of {@code -o json} and {@code
 * -o yaml}.
 *
 * @param objects one entry for each object in the manifests
 */
public record PlanView(List<ObjectPlan> objects) {
  public PlanView {
    objects = List.copyOf(objects);
  }

  /** What happens to the object itself. */
  public enum Verb {
    CREATE,
    CHANGE,
    DELETE,
    NOTHING
  }

  /** What happens to a Pod. */
  public enum Fate {
    /** The Pod is created. */
    MADE,
    /** The Pod is deleted and recreated with the same volumes. */
    REPLACED,
    /** The Pod is resized in place and keeps running. */
    RESIZED,
    /** The Pod is unchanged. */
    KEPT,
    /** The Pod needs to be replaced, but that is blocked. */
    HELD_BACK,
    /** The Pod is deleted with its unit, or for a hibernation. */
    REMOVED
  }

  /**
   * The plan for one object.
   *
   * @param fields the changed fields
   * @param problems why the change can't be applied; nothing else happens in that case
   * @param notes other effects, such as changes to Services and PVCs
   * @param units its Pods
   * @param files the changed configuration files
   */
  public record ObjectPlan(
      String kind,
      String namespace,
      String name,
      Verb verb,
      List<FieldChange> fields,
      List<String> problems,
      List<String> notes,
      List<UnitPlan> units,
      List<FileChange> files) {
    public ObjectPlan {
      fields = List.copyOf(fields);
      problems = List.copyOf(problems);
      notes = List.copyOf(notes);
      units = List.copyOf(units);
      files = List.copyOf(files);
    }
  }

  /**
   * A changed field.
   *
   * @param before the old value as JSON; empty if the field is added
   * @param after the new value as JSON; empty if the field is removed
   */
  public record FieldChange(String path, String before, String after) {}

  /**
   * The plan for one Pod.
   *
   * @param turn its position among the Pods that are created, replaced or removed, starting at 1; 0
   *     for other Pods
   * @param why an explanation; may be empty
   */
  public record UnitPlan(String name, Fate fate, int turn, String why) {}

  /**
   * A changed configuration file.
   *
   * @param units the units whose file changes in this way
   * @param lines removed lines with the prefix {@code -}, and added lines with {@code +}
   */
  public record FileChange(List<String> units, String file, List<String> lines) {
    public FileChange {
      units = List.copyOf(units);
      lines = List.copyOf(lines);
    }
  }

  public boolean hasChanges() {
    return objects.stream().anyMatch(object -> object.verb() != Verb.NOTHING);
  }

  /** Whether any change can't be applied. */
  public boolean hasProblems() {
    return objects.stream().anyMatch(object -> !object.problems().isEmpty());
  }
}
