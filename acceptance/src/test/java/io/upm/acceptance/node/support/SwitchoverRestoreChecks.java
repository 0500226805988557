package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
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
    // The bucket has no logs for the time between an idle server's last commit and its backup.
    newPrimary.writeRows();
    newPrimary.tool.runInProcess("run", newPrimary.primary(), "flush-log-archive").expect(0);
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
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> assertThat(site.status(StandbySite.SET)).contains("to now."));
    assertThat(
            site.tool.runInProcess("backups", site.cluster.namespace + "/" + StandbySite.SET).out())
        .contains(other.folder())
        .doesNotContain("except between");
  }
}
