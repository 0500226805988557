package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Names;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ChangePreview;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.MaskScripts;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.workflows.definition.StepRoutes;
import io.upm.operations.plan.FieldChanges;
import io.upm.operations.plan.PlanView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the lines that an approval covers. They change if the effect changes, and don't while only
 * time passes. So they have no summaries, which may name the current primary, and none of the
 * values that a planner chooses again each time. If the request fixes such a value, the request's
 * own line covers it. It does no I/O.
 */
final class PlanDigestText {
  static final String UNKNOWN_PODS = "  the effect on Pods is not known";
  static final String REPEATS = "  it repeats ";

  /** Prefixes of the fields that vary by themselves, by kind. */
  private static final Map<String, List<String>> VARYING_FIELDS =
      Map.of(
          "Backup",
          List.of("spec.unit"),
          "Recovery",
          List.of("spec.backup", "spec.source", "spec.history", "spec.version"),
          "GrpcCall",
          List.of("spec.targetUnit", "spec.parameters", "metadata"),
          "UnitSet",
          List.of("spec.restoreFrom.backup", "spec.restoreFrom.parameters.until"));

  private PlanDigestText() {}

  /** Returns the lines of a change's request, target and risk. */
  static List<String> ofRequest(RunPlan.Change change, StepRoutes.Call call, RunSecrets secrets) {
    var lines = new ArrayList<String>();
    lines.add(
        "step %s: %s on %s"
            .formatted(
                change.step(),
                change.action(),
                ResourcePath.qualifiedName(change.cluster(), change.project(), change.object())));
    lines.add("  request " + call);
    new TreeMap<>(call.query())
        .forEach((name, value) -> lines.add("  query %s: %s".formatted(name, value)));
    addLeaves("  body", secrets.json(MaskScripts.inRequest(call.route(), call.body())), lines);
    if (!change.previewed()) {
      lines.add("  not previewed");
    }
    if (change.mayLoseData()) {
      lines.add("  may lose data");
    }
    if (change.replacesPods()) {
      lines.add("  replaces Pods");
    }
    return lines;
  }

  /** Returns the line of a step that changes a standby. */
  static String ofStandby(String step) {
    return "  the set of step %s is a standby".formatted(step);
  }

  /** Returns the lines of the writes, sorted, since their order may depend on the primary. */
  static List<String> ofWrites(
      List<ChangePreview.Effect> effects, List<String> varyingFields, RunSecrets secrets) {
    return effects.stream()
        .flatMap(effect -> ofWrite(effect, varyingFields, secrets))
        .sorted()
        .toList();
  }

  private static Stream<String> ofWrite(
      ChangePreview.Effect effect, List<String> varyingFields, RunSecrets secrets) {
    ClusterWrite write = effect.write();
    boolean creates = write.verb() == ClusterWrite.Verb.CREATE;
    String object =
        "  %s %s".formatted(write.kind(), write.hasGeneratedName() ? "(new)" : write.name());
    List<String> varying =
        Stream.concat(
                varyingFields.stream(),
                VARYING_FIELDS.getOrDefault(write.kind(), List.of()).stream())
            .toList();
    List<PlanView.FieldChange> fields =
        creates ? FieldChanges.between(HubJson.object(), write.body()) : effect.fields();
    return Stream.concat(
        Stream.of(
            object
                + (creates
                    ? " is created"
                    : write.verb() == ClusterWrite.Verb.DELETE ? " is deleted" : " is changed")),
        fields.stream()
            .map(field -> MaskScripts.inField(write.kind(), field))
            .filter(field -> !field.path().endsWith(Names.ANNOTATION_RESTART))
            .filter(field -> varying.stream().noneMatch(prefix -> isBelow(field.path(), prefix)))
            .map(field ->
                "%s %s: %s -> %s"
                    .formatted(
                        object,
                        field.path(),
                        orNone(secrets.value(field.before())),
                        orNone(secrets.value(field.after())))));
  }

  /** Returns the Pods that are replaced, removed or resized, without their order. */
  static List<String> ofPods(ChangePreview.Forecast forecast) {
    if (!forecast.complete()) {
      return List.of(UNKNOWN_PODS);
    }
    var lines = new ArrayList<String>();
    for (PlanView.ObjectPlan object : forecast.objects()) {
      if (!object.problems().isEmpty()) {
        lines.add("  %s %s has problems".formatted(object.kind(), object.name()));
      }
      for (PlanView.UnitPlan unit : object.units()) {
        String fate =
            switch (unit.fate()) {
              // A replacement is held back while another unit is unavailable.
              case REPLACED, HELD_BACK -> "replaced";
              case REMOVED -> "removed";
              case RESIZED -> "resized";
              case MADE, KEPT -> "";
            };
        if (!fate.isEmpty()) {
          lines.add("  Pod %s/%s is %s".formatted(object.namespace(), unit.name(), fate));
        }
      }
    }
    return lines.stream().sorted().toList();
  }

  private static void addLeaves(String path, JsonNode value, List<String> lines) {
    if (value.isObject()) {
      value
          .propertyStream()
          .sorted(Map.Entry.comparingByKey())
          .forEach(field -> addLeaves(path + "." + field.getKey(), field.getValue(), lines));
    } else if (!value.isMissingNode()) {
      lines.add(path + ": " + value);
    }
  }

  private static boolean isBelow(String field, String prefix) {
    return field.equals(prefix) || field.startsWith(prefix + ".") || field.startsWith(prefix + "[");
  }

  private static String orNone(String value) {
    return value.isEmpty() ? "(none)" : value;
  }
}
