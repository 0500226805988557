package io.upm.cli.change;

import io.upm.api.ConditionTypes;
import io.upm.api.DefaultsAdoption;
import io.upm.api.DefaultsStatus;
import io.upm.api.UnitSet;
import io.upm.cli.support.Printable;
import io.upm.view.Snapshot;
import io.upm.view.operation.SetChangeProgress;
import io.upm.view.planner.DefaultsPlanner;
import io.upm.view.planner.OperationPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of {@code upm adopt-defaults} that concerns one database and its proxy.
 *
 * @param names the defaults to adopt, in a set that ignores case
 */
record DatabaseAdoption(DefaultsPlanner planner, SetChange change, Set<String> names) {
  /** Returns the lines that say what changes, and for which clients. This asks the servers. */
  List<String> review() {
    var lines = new ArrayList<String>();
    for (UnitSet set : planner.sets()) {
      if (DefaultsAdoption.adoptable(set).stream().noneMatch(names::contains)) {
        continue;
      }
      lines.add(
          "%s/%s adopts:".formatted(set.getMetadata().getNamespace(), set.getMetadata().getName()));
      List<String> unsafe = rows(set, ConditionTypes.UNSAFE_DEFAULTS).toList();
      if (!unsafe.isEmpty()) {
        ClientSurvey survey = ClientSurvey.of(planner.cluster().client(), set);
        for (String row : unsafe) {
          lines.add("  " + row);
          survey.describe(nameIn(row)).forEach(line -> lines.add("    " + line));
        }
      }
      rows(set, ConditionTypes.OUTDATED_DEFAULTS).forEach(row -> lines.add("  " + row));
      DefaultsAdoption.optional(set).stream()
          .filter(names::contains)
          .forEach(name ->
              lines.add("  %s: The set has it while its annotation names it.".formatted(name)));
    }
    return lines.stream().map(Printable::line).toList();
  }

  OperationPlan plan() {
    return planner.adopt(names);
  }

  /** An annotation changes no generation, so only the conditions show that it was seen. */
  void await() throws InterruptedException {
    for (UnitSet set : planner.sets()) {
      if (DefaultsAdoption.adoptable(set).stream().anyMatch(names::contains)) {
        change.awaitSetUnlessHeld(set.getMetadata().getName(), this::isAdopted);
      }
    }
  }

  /** The restart that a default may need is the user's decision. */
  private boolean isAdopted(Snapshot snapshot) {
    boolean awaitsRestart = SetChangeProgress.restartNotice(snapshot).isPresent();
    return snapshot.set().stream()
        .allMatch(set ->
            DefaultsAdoption.adoptable(set).stream()
                .filter(names::contains)
                .allMatch(name ->
                    awaitsRestart
                        && set.recordedDefaults()
                            .orElse(DefaultsStatus.NONE)
                            .safety()
                            .contains(name)));
  }

  private Stream<String> rows(UnitSet set, String type) {
    return DefaultsAdoption.condition(set, type).stream()
        .flatMap(condition -> condition.getMessage().lines())
        .filter(row -> names.contains(nameIn(row)));
  }

  private static String nameIn(String row) {
    return row.split(":", 2)[0];
  }
}
