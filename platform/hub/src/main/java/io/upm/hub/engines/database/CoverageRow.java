package io.upm.hub.engines.database;

import io.upm.hub.api.ListFilter;
import io.upm.hub.fleet.FleetCluster;
import io.upm.link.FeedItem;
import io.upm.operations.coverage.Coverage;
import io.upm.operations.coverage.CoverageLimits;
import io.upm.operations.coverage.DecideCoverage;
import java.time.Instant;
import java.util.Comparator;

/** The schema CoverageRow of the API. */
record CoverageRow(
    String cluster, String project, String name, String engine, Coverage coverage, boolean stale) {
  static final Comparator<CoverageRow> WORST_FIRST =
      Comparator.comparing(CoverageRow::coverage, Coverage.WORST_FIRST)
          .thenComparing(CoverageRow::cluster)
          .thenComparing(CoverageRow::project)
          .thenComparing(CoverageRow::name);

  static CoverageRow of(FleetCluster cluster, String key, FeedItem.SetSummary set, Instant now) {
    int slash = key.indexOf('/');
    return new CoverageRow(
        cluster.name(),
        key.substring(0, slash),
        key.substring(slash + 1),
        set.engine(),
        DecideCoverage.decide(set.coverage(), CoverageLimits.DEFAULT, now),
        !cluster.isReachable());
  }

  /** Applies all of the filter but the state, whose counts are shown for each value. */
  boolean matches(ListFilter filter) {
    return filter.allows("project", project)
        && filter.allows("name", name)
        && filter.allows("engine", engine)
        && filter.isFoundIn(name, project, engine);
  }
}
