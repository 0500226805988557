package io.upm.acceptance.node.support;

import static io.upm.acceptance.node.support.UpgradedSet.COPY;
import static io.upm.acceptance.node.support.UpgradedSet.NAME;
import static io.upm.acceptance.node.support.UpgradedSet.VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The awkward database goes up, back and up again by the commands, while clients write. */
public abstract class OnlineUpgradeScenario {
  private final AwkwardScripts awkward = new AwkwardScripts("postgresql");

  @Test
  void everyWriteSurvivesTheWayUpAndBackAndUpAgain(@TempDir Path directory) throws Exception {
    try (var orders =
        new UpgradedSet("acceptance-online-upgrade", directory, /* parameters= */ "")) {
      awkward.run("create", orders.tool, NAME);
      assertThat(orders.upgrade("--cutover").expect(1).err()).contains("no running online upgrade");
      assertThat(orders.upgrade("--to", VERSION).expect(1).err())
          .contains("Database awkward", "noting on", "--offline");
      orders.sql("awkward", "ALTER TABLE watched ENABLE TRIGGER noting");

      orders.tool.runInProcess("upgrade", NAME, "--to", VERSION).expect(2);
      assertThat(orders.status()).as("an upgrade whose restart was not confirmed").isEmpty();
      assertThat(orders.upgrade("--to", VERSION, "--timeout", "15m").expect(0).out())
          .contains("--cutover");
      orders.startClients();
      awkward.run("change", orders.tool, NAME);
      List<String> fingerprint = fingerprint(orders);
      assertThatThrownBy(() -> orders.sql("shop", "ALTER TABLE serials ADD extra int"))
          .hasMessageContaining("online upgrade is running");
      orders.sql("shop", "CREATE TEMP TABLE own (id serial PRIMARY KEY)", "DROP TABLE own");

      orders.sql("shop", "CREATE ROLE late");
      assertThat(orders.upgrade("--cutover").expect(1).err())
          .contains("orders still takes the writes", "role late");
      orders.sql("shop", "DROP ROLE late");

      assertThat(orders.move("--cutover").out()).contains("Writes paused for", COPY);
      assertThat(version(orders)).startsWith("17");
      assertThat(fingerprint(orders)).isEqualTo(fingerprint);
      orders.sql(
          "shop",
          "INSERT INTO scratch DEFAULT VALUES",
          "TRUNCATE scratch RESTART IDENTITY",
          "INSERT INTO scratch VALUES (7)");
      orders.awaitFollowing();
      assertThat(orders.status().orElseThrow().reversible()).isTrue();

      assertThatThrownBy(() -> orders.cluster.delete("UnitSet", NAME))
          .hasMessageContaining("is in an online upgrade");
      theCopyRefusesChanges(orders);
      aLargeObjectBlocksTheWayBackAndTheFinish(orders);

      // From 1.26 on, PgBouncer must disconnect its clients for the way back to 15.
      assertThat(orders.versionBehindProxy()).startsWith("17");
      assertThat(orders.errorsBehindProxy()).isEmpty();
      orders.move("--rollback");
      assertThat(orders.versionBehindProxy()).startsWith("15");
      assertThat(orders.errorsBehindProxy()).hasSizeLessThanOrEqualTo(1);
      orders.errorsBehindProxy().clear();
      assertThat(version(orders)).startsWith("15");
      assertThat(orders.sql("shop", "SELECT id FROM scratch")).containsExactly("7");
      assertThat(fingerprint(orders)).isEqualTo(fingerprint);

      orders.move("--cutover");
      onlyABackupOfTheFencedSetRestores(orders);
      assertThat(orders.move("--finish").out()).contains("orders runs " + VERSION);
      assertThat(version(orders)).startsWith("17");
      assertThat(fingerprint(orders)).isEqualTo(fingerprint);
      orders.stopClientsAndVerify();
      assertThat(orders.errorsBehindProxy()).isEmpty();
      orders.assertNothingIsLeft();
      orders.sql("shop", "ALTER TABLE serials ADD extra int");
    }
  }

  private static void theCopyRefusesChanges(UpgradedSet orders) {
    assertThat(orders.tool.runInProcess("set", COPY, "work_mem=8MB", "--yes").expect(4).err())
        .contains("gets its spec from the set that is being upgraded");
    assertThatThrownBy(() -> orders.cluster.delete("UnitSet", COPY))
        .hasMessageContaining("Finish or cancel that upgrade");
    assertThat(orders.tool.runInProcess("status", COPY).out())
        .contains("copy of an online upgrade");
  }

  private static void aLargeObjectBlocksTheWayBackAndTheFinish(UpgradedSet orders) {
    orders.sql("shop", "SELECT lo_from_bytea(4242, 'late')");
    orders.cluster.await(
        "the way back is closed", () -> !orders.status().orElseThrow().reversible());
    assertThat(orders.upgrade("--finish").expect(1).err()).contains("large objects", "delete them");
    orders.sql("shop", "SELECT lo_unlink(4242)");
  }

  private static void onlyABackupOfTheFencedSetRestores(UpgradedSet orders) {
    orders.awaitFollowing();
    assertThat(
            orders.tool.runInProcess("restore", "stale", "--from", NAME, "--yes").expect(1).err())
        .contains("was fenced", COPY);
    orders.cluster.delete("UnitSet", "stale");
    orders.tool.runInProcess("backup", NAME, "--name", "fenced").expect(0);
    orders
        .tool
        .runInProcess("restore", "restored", "--from", NAME, "--backup", "fenced", "--yes")
        .expect(0);
    orders
        .tool
        .connect(
            "",
            "restored",
            "--database",
            "shop",
            "--command",
            "INSERT INTO serials DEFAULT VALUES; ALTER TABLE serials ADD extra int")
        .expect(0);
    orders.cluster.delete("UnitSet", "restored");
  }

  /** The commands' shell follows the writes. A move refreshes the materialized views. */
  private List<String> fingerprint(UpgradedSet orders) {
    orders.sql(
        "awkward",
        "SET awkward.is_test = on",
        "SET TimeZone = 'America/Los_Angeles'",
        "REFRESH MATERIALIZED VIEW monthly",
        "REFRESH MATERIALIZED VIEW watching");
    return awkward.run("fingerprint", orders.tool, NAME).stream()
        .filter(line -> !line.contains("upm_upgrade_"))
        .toList();
  }

  private static String version(UpgradedSet orders) {
    return orders.sql("shop", "SHOW server_version").getFirst();
  }
}
