package io.upm.cli.change;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.DefaultsAdoption;
import io.upm.api.LackingDefault;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import io.upm.cli.support.Printable;
import io.upm.operations.Snapshot;
import io.upm.operations.planner.DefaultsPlanner;
import io.upm.operations.planner.OperationPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
      List<LackingDefault> rows = selectedRows(set).filter(row -> !row.adopted()).toList();
      Optional<ClientSurvey> survey =
          rows.stream()
              .filter(LackingDefault::unsafe)
              .findAny()
              .map(_ -> ClientSurvey.of(planner.cluster().client(), set));
      for (LackingDefault row : rows) {
        lines.add("  %s: %s".formatted(row.name(), row.message()));
        survey
            .filter(_ -> row.unsafe())
            .ifPresent(
                found -> found.describe(row.name()).forEach(line -> lines.add("    " + line)));
      }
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
      String name = set.getMetadata().getName();
      if (selectedRows(set).anyMatch(DatabaseAdoption::needsOutage)) {
        change.awaitUnlessHeld(name, this::awaitsOnlyTheUser);
      } else if (DefaultsAdoption.adoptable(set).stream().anyMatch(names::contains)) {
        change.awaitSetUnlessHeld(name, this::isAdopted);
      }
    }
  }

  private static boolean needsOutage(LackingDefault row) {
    return LackingDefault.STOP_AND_START.equals(row.takesEffectWith());
  }

  /** Running units may refuse a default that needs an outage, which is no failure. */
  private boolean awaitsOnlyTheUser(Snapshot snapshot) {
    return isAdopted(snapshot)
        && (snapshot.set().stream()
                .flatMap(this::selectedRows)
                .anyMatch(DatabaseAdoption::needsOutage)
            || snapshot.units().stream().allMatch(DatabaseAdoption::hasAppliedItsSpec));
  }

  private static boolean hasAppliedItsSpec(Unit unit) {
    UnitStatus status = unit.getStatus();
    return status != null
        && Objects.equals(status.observedGeneration(), unit.getMetadata().getGeneration())
        && Conditions.isTrue(status.conditions(), ConditionTypes.CONFIG_APPLIED);
  }

  /** The restart that a default may need is the user's decision. */
  private boolean isAdopted(Snapshot snapshot) {
    return snapshot.set().stream()
        .flatMap(set -> DefaultsAdoption.adoptable(set).stream())
        .noneMatch(names::contains);
  }

  private Stream<LackingDefault> selectedRows(UnitSet set) {
    return DefaultsAdoption.rows(set).stream().filter(row -> names.contains(row.name()));
  }
}
