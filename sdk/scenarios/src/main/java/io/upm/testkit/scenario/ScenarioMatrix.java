package io.upm.testkit.scenario;

import java.util.LinkedHashMap;
import java.util.List;

/** Renders the scenarios, and which of them run for which engine, as Markdown. */
public final class ScenarioMatrix {
  private ScenarioMatrix() {}

  /**
   * Returns a table with a column for each engine, followed by the reasons for skipped scenarios.
   */
  public static String of(List<? extends EngineAdapter> engines) {
    var table = new StringBuilder("| scenario | a user | required result |");
    engines.forEach(engine -> table.append(" %s |".formatted(engine.displayName())));
    table.append("\n|").append(" --- |".repeat(3 + engines.size())).append('\n');
    var notes = new LinkedHashMap<String, Integer>();
    for (Scenario scenario : ScenarioCatalog.all()) {
      table.append(
          "| %s | %s | %s |".formatted(scenario.id(), scenario.action(), scenario.result()));
      for (EngineAdapter engine : engines) {
        table.append(
            Prerequisite.skipReason(scenario, engine)
                .map(reason ->
                    " n/a (%d) |".formatted(notes.computeIfAbsent(reason, _ -> notes.size() + 1)))
                .orElse(" applies |"));
      }
      table.append('\n');
    }
    if (!notes.isEmpty()) {
      table.append('\n');
    }
    notes.forEach(
        (reason, number) -> table.append(number).append(". ").append(reason).append('\n'));
    return table.toString();
  }
}
