package io.upm.runtime.validation;

import io.upm.api.TopologySpreadSpec;
import io.upm.api.TopologySpreadSpec.Unsatisfiable;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Validates topology spread constraints. */
final class SpreadRules {
  private static final String FIELD = "spec.topologySpreadConstraints.";

  private SpreadRules() {}

  static List<Problem> check(List<TopologySpreadSpec> constraints) {
    var problems = new ArrayList<Problem>();
    var seen = new HashSet<String>();
    for (TopologySpreadSpec constraint : constraints) {
      String key = constraint.topologyKey() == null ? "" : constraint.topologyKey();
      if (!LabelKeys.isValid(key)) {
        problems.add(new Problem(FIELD + "topologyKey", key, LabelKeys.ALLOWED));
      } else if (!seen.add(key + " " + constraint.whenUnsatisfiable())) {
        problems.add(
            new Problem(
                FIELD + "topologyKey",
                key,
                "each combination of topologyKey and whenUnsatisfiable must be unique"));
      }
      checkConstraint(FIELD + key, constraint, problems);
    }
    return problems;
  }

  private static void checkConstraint(
      String field, TopologySpreadSpec constraint, List<Problem> problems) {
    if (constraint.maxSkew() < 1) {
      problems.add(
          new Problem(
              field + ".maxSkew", Integer.toString(constraint.maxSkew()), "use at least 1"));
    }
    if (constraint.whenUnsatisfiable() == null) {
      problems.add(
          new Problem(field + ".whenUnsatisfiable", "", "use DoNotSchedule or ScheduleAnyway"));
    }
    Integer domains = constraint.minDomains();
    if (domains != null && domains < 1) {
      problems.add(new Problem(field + ".minDomains", domains.toString(), "use at least 1"));
    } else if (domains != null && constraint.whenUnsatisfiable() == Unsatisfiable.SCHEDULE_ANYWAY) {
      problems.add(
          new Problem(
              field + ".minDomains",
              domains.toString(),
              "it requires DoNotSchedule, so set that or omit this field"));
    }
  }
}
