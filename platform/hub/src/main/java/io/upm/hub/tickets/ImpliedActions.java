package io.upm.hub.tickets;

import io.upm.hub.engines.set.ClonedSet;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.workflows.run.RunPlan;
import io.upm.operations.plan.PlanView.FieldChange;
import io.upm.operations.plan.Risk;
import java.util.List;
import java.util.Map;

/**
 * Finds the further actions whose rules apply to a change, because it has their effect. Otherwise
 * an edit of the spec would be a way round each rule that names an action, and the reverse. It does
 * no I/O.
 */
final class ImpliedActions {
  private static final String EDIT = "unitset.change";
  private static final String RESTORE = "unitset.restore";

  /** The actions that change each field of a UnitSet's spec. */
  private static final Map<String, List<String>> BY_FIELD =
      Map.ofEntries(
          Map.entry("backup", List.of("backup-policy.remove", "backup-policy.set")),
          Map.entry("deletionProtection", List.of("operation.deletion-protection")),
          Map.entry("disposable", List.of("operation.disposable")),
          Map.entry("hibernate", List.of("operation.hibernate", "operation.start")),
          Map.entry("image", List.of(PlannedChange.UPGRADE_ACTION)),
          Map.entry("maintenanceWindow", List.of("operation.maintenance-window")),
          Map.entry("parameters", List.of("parameters.change")),
          Map.entry("pause", List.of("operation.pause", "operation.resume")),
          Map.entry("resources", List.of("operation.resize")),
          Map.entry("storagePolicy", List.of("operation.storage-policy")),
          Map.entry("storageSize", List.of("operation.resize")),
          Map.entry("storages", List.of("operation.resize")),
          Map.entry("units", List.of("operation.scale")),
          Map.entry("version", List.of(PlannedChange.UPGRADE_ACTION)));

  private ImpliedActions() {}

  /** Returns all that a change with this action could imply. */
  static List<String> atMost(String action) {
    return switch (action) {
      case EDIT -> BY_FIELD.values().stream().flatMap(List::stream).distinct().sorted().toList();
      case "clone.create", "clone.refresh" -> List.of(RESTORE);
      default -> atLeast(action);
    };
  }

  /** Returns what each change with this action implies. */
  static List<String> atLeast(String action) {
    if (action.equals(ClonedSet.DELETE_ACTION)) {
      return List.of(ClonedSet.DELETE_SET_ACTION);
    }
    return BY_FIELD.values().stream().anyMatch(actions -> actions.contains(action))
        ? List.of(EDIT)
        : List.of();
  }

  /** A workflow's later step has no preview, and the workflow's author has declared its effect. */
  static List<String> of(RunPlan.Change change) {
    if (change.action().equals(EDIT)) {
      return change.plan().stream()
          .filter(object -> object.kind().equals("UnitSet"))
          .flatMap(object -> object.fields().stream())
          .flatMap(field -> ofField(field).stream())
          .distinct()
          .toList();
    }
    boolean mayExposeData =
        !change.previewed()
            || change.risks().stream().anyMatch(risk -> risk.kind() == Risk.Kind.WIDENS_ACCESS);
    return mayExposeData ? atMost(change.action()) : atLeast(change.action());
  }

  private static List<String> ofField(FieldChange field) {
    String[] names = field.path().split("[.\\[]", 3);
    return names.length > 1 && names[0].equals("spec")
        ? BY_FIELD.getOrDefault(names[1], List.of())
        : List.of();
  }
}
