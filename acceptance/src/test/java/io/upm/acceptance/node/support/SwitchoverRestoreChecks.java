package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.Set;

/** Checks that point-in-time recovery crosses the switchovers between two sites. */
record SwitchoverRestoreChecks(StandbySite oldPrimary, StandbySite newPrimary) {
  private static final String COPY = "orders-then";

  /** Call this right after a planned switchover, so that the new primary has no backup yet. */
  void assertRestorableFromBothSides() throws IOException {
    Set<Long> before = newPrimary.writeRows();
    String time = Instant.now().toString();
    Set<Long> after = newPrimary.writeRows();

    assertRestores(newPrimary, time, before, after);
    // That restore has made the new primary archive its logs.
    assertRestores(oldPrimary, "latest", after, Set.of());
    assertWindow(newPrimary, oldPrimary);
    assertWindow(oldPrimary, newPrimary);
  }

  private static void assertRestores(
      StandbySite site, String until, Set<Long> present, Set<Long> absent) throws IOException {
    site.tool
        .runInProcess("restore", COPY, "--from", StandbySite.SET, "--until", until, "--units", "1")
        .expect(0);
    Ledger copy = site.ledgerOf(COPY, site.cluster.podAddress(COPY + "-0"));
    NumberedWriter.awaitRows(site.cluster, copy, present);
    assertThat(NumberedWriter.missing(copy, absent)).isEqualTo(absent);
    site.cluster.delete("UnitSet", COPY);
  }

  private static void assertWindow(StandbySite site, StandbySite other) {
    site.cluster.await(
        "a recovery window without a gap", () -> site.status(StandbySite.SET).contains("to now."));
    assertThat(
            site.tool.runInProcess("backups", site.cluster.namespace + "/" + StandbySite.SET).out())
        .contains(other.folder())
        .doesNotContain("except between");
  }
}
