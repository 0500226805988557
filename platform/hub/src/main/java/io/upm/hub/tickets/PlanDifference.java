package io.upm.hub.tickets;

import io.upm.hub.workflows.run.RunPlan;
import io.upm.operations.plan.PlanView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What has changed in a ticket's plan while the ticket waited. It does no I/O. */
record PlanDifference(RunPlan previous, RunPlan next) {

  /** Returns why the new plan must not run without an approval, as the start of a sentence. */
  Optional<String> hazard() {
    return overwrittenFields()
        .map("It would overwrite a later change of "::concat)
        .findFirst()
        .or(() ->
            next.repeated().stream()
                .filter(object -> !previous.repeated().contains(object))
                .map("It would repeat "::concat)
                .findFirst());
  }

  /**
   * Returns the fields of specs that both plans write, and whose value has changed between them.
   */
  private Stream<String> overwrittenFields() {
    Map<List<String>, String> seen = valuesBefore(previous);
    return valuesBefore(next).entrySet().stream()
        .filter(
            field -> !seen.getOrDefault(field.getKey(), field.getValue()).equals(field.getValue()))
        .map(field -> field.getKey().getLast())
        .sorted();
  }

  private static Map<List<String>, String> valuesBefore(RunPlan plan) {
    var values = new HashMap<List<String>, String>();
    for (RunPlan.Change change : plan.changes()) {
      for (PlanView.ObjectPlan object : change.plan()) {
        object.fields().stream()
            .filter(field -> field.path().startsWith("spec."))
            .forEach(field ->
                values.put(
                    List.of(change.step(), object.kind(), object.name(), field.path()),
                    field.before()));
      }
    }
    return values;
  }

  /** Returns the removed lines, and then the added ones. A line counts as often as it occurs. */
  static String diff(String before, String after) {
    var added = new ArrayList<>(after.lines().toList());
    var removed = new ArrayList<String>();
    for (String line : before.lines().toList()) {
      if (!added.remove(line)) {
        removed.add(line);
      }
    }
    return Stream.concat(removed.stream().map("- "::concat), added.stream().map("+ "::concat))
        .collect(Collectors.joining("\n"));
  }
}
