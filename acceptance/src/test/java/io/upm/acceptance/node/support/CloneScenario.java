package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Service;
import io.upm.api.CloneStatus;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clones of a SQL engine, as a user creates, masks, shares and refreshes them. */
public abstract class CloneScenario {
  private final String engine;

  protected CloneScenario(String engine) {
    this.engine = engine;
  }

  @Test
  void cloneFromSnapshotsHasEveryRowAndIsRefreshedAtItsAddress(@TempDir Path directory)
      throws Exception {
    try (var set = new CustomerSet("acceptance-clone", engine, 2, "btrfs", directory)) {
      try (var writer = NumberedWriter.start(set.source.site.readWrite(), 20_000)) {
        set.cluster.await("some writes", () -> writer.acknowledgedSoFar() > 20);
        Set<Long> before = writer.acknowledgedAfter(0);
        assertThat(set.upm("clone", "orders", "dev").expect(0).out()).contains("from a snapshot");
        assertHasRows(set, before);
        assertHasOwnLogins(set);
        assertThat(set.filesWith("dev", CustomerSet.PLANTED))
            .as("the search finds unmasked values")
            .isNotEmpty();
        assertThat(set.filesWith("dev", set.source.site.password())).isEmpty();

        Map<String, String> secret = connectionSecret(set);
        String address = serviceAddress(set);
        set.sql("dev", "CREATE TABLE migrated (id int PRIMARY KEY)");
        before = writer.acknowledgedAfter(0);
        refreshWhileLoggingIn(set, address);

        assertHasRows(set, before);
        assertThat(connectionSecret(set)).isEqualTo(secret);
        assertThat(serviceAddress(set)).isEqualTo(address);
        assertThat(GrowthScenario.secret(set.cluster, "dev-admin-connection", "host"))
            .startsWith("dev-readwrite.");
        assertHasOwnLogins(set);
        set.sql("dev", "CREATE TABLE migrated (id int PRIMARY KEY)");
        assertThat(writer.errors()).isEmpty();
      }
      assertThat(
              set.source.sql(
                  "shop",
                  set.source.isMysql
                      ? "SELECT count(*) FROM information_schema.processlist WHERE command LIKE 'Binlog Dump%'"
                      : "SELECT count(*) FROM pg_stat_replication"))
          .containsExactly("1");
      set.awaitCleanup();
      assertKeepsItsDataAtARestart(set);

      assertThat(set.upm("clone", "--refresh", "orders").expect(3).err())
          .contains("its clones: dev");
      set.upm("clone", "dev", "--refresh-schedule", "@yearly").expect(0);
      set.cluster.await("the schedule", () -> set.status("dev").nextRefreshTime() != null);
      set.upm("clone", "dev", "--refresh-schedule", "never").expect(0);
      set.cluster.await("its removal", () -> set.status("dev").nextRefreshTime() == null);
      set.upm("clone", "dev", "--expires", "1s").expect(0);
      set.cluster.await(
          "the expiry",
          () ->
              set.status("dev").phase() == CloneStatus.Phase.EXPIRED
                  && set.cluster
                          .client
                          .persistentVolumeClaims()
                          .inNamespace(set.cluster.namespace)
                          .withName("dev-0-data")
                          .get()
                      == null
                  && service(set) == null);
      assertThat(set.upm("status", "dev").expect(3).err())
          .contains("Clone dev has no server. It has expired");
    }
  }

  @Test
  void maskedCloneHasNoOriginalValueAndFeedsAllowedNamespaces(@TempDir Path directory)
      throws Exception {
    try (var set = new CustomerSet("acceptance-mask", engine, 1, "btrfs", directory);
        Cluster allowed = Cluster.inNamespace("acceptance-mask-team-" + engine)) {
      assertThat(
              set.upm(
                      "clone",
                      "orders",
                      "dev",
                      "--mask",
                      set.script("SELECT 1;\nUPDATE customers SET id = email;\n"))
                  .expect(1)
                  .err())
          .contains("The masking script failed", "line 2")
          .doesNotContain(CustomerSet.PLANTED);
      assertThat(
              set.upm(
                      "clone",
                      "orders",
                      "dev",
                      "--mask",
                      set.script("BEGIN;\nUPDATE customers SET email = NULL;"))
                  .expect(1)
                  .err())
          .contains("transaction");
      set.cluster.await(
          "the unmasked volume is deleted", () -> set.cluster.find("Unit", "dev-0").isEmpty());

      set.upm(
              "clone",
              "orders",
              "dev",
              "--mask",
              set.script(CustomerSet.MASK),
              "--allow-namespace",
              "other")
          .expect(0);
      set.upm("clone", "dev", "--allow-namespace", allowed.namespace).expect(0);
      assertIsMasked(set);
      set.sql("dev", "UPDATE customers SET email = 'changed' WHERE id = 1");
      assertThat(set.sql("dev", "SELECT email FROM changes")).containsExactly("user1@example.org");

      assertThat(
              set.upm(
                      "clone",
                      "--refresh",
                      "dev",
                      "--mask",
                      set.script("UPDATE nowhere SET email = NULL;"))
                  .expect(1)
                  .err())
          .contains("has kept its data", "Later refreshes use this script too");
      assertThat(set.sql("dev", "SELECT email FROM customers WHERE id = 1"))
          .containsExactly("changed");
      assertThat(set.upm("status", "dev").expect(1).out())
          .contains("The refresh has failed", "--mask FILE", "dev-readwrite");

      assertThat(
              CustomerSet.upm(allowed, "clone", set.cluster.namespace + "/orders", "mine")
                  .expect(1)
                  .err())
          .contains("allowedNamespaces");
      CustomerSet.upm(allowed, "clone", set.cluster.namespace + "/dev", "mine").expect(0);
      assertThat(set.sql(allowed, "mine", "SELECT email FROM customers WHERE id < 3 ORDER BY id"))
          .containsExactly("changed", "user2@example.org");
      assertThat(CustomerSet.upm(allowed, "clone").out()).contains(set.status("dev").data().time());
      set.awaitCleanup();
    }
  }

  @Test
  void cloneStaysClosedIfItsAgentIsKilledInTheMasking(@TempDir Path directory) throws Exception {
    try (var set = new CustomerSet("acceptance-mask-kill", engine, 1, "btrfs", directory)) {
      String pause = set.source.isMysql ? "DO SLEEP(8);\n" : "SELECT pg_sleep(8);\n";
      set.upm(
              "clone",
              "orders",
              "dev",
              "--wait=false",
              "--mask",
              set.script(pause + CustomerSet.MASK))
          .expect(0);
      set.cluster.await(
          "the script runs",
          () ->
              set.status("dev") != null && set.status("dev").message().contains("masking script"));
      assertThatThrownBy(() -> set.sql("dev", "SELECT 1"))
          .hasRootCauseInstanceOf(ConnectException.class);
      set.cluster.kill("dev-0", engine, "java");
      set.cluster.await("the clone is ready", () -> set.status("dev").phase().isIdle());
      assertThat(set.status("dev").phase())
          .as(set.status("dev").message())
          .isEqualTo(CloneStatus.Phase.READY);
      assertIsMasked(set);
    }
  }

  @Test
  void cloneWithoutSnapshotsUsesTheBucket(@TempDir Path directory) throws Exception {
    try (var set = new CustomerSet("acceptance-clone-bucket", engine, 1, "standard", directory)) {
      assertThat(
              set.upm("clone", "orders", "dev", "--mask", set.script(CustomerSet.MASK))
                  .expect(0)
                  .out())
          .contains("from the bucket", "no CSI driver");
      assertIsMasked(set);
      assertHasOwnLogins(set);

      set.sql("dev", "DELETE FROM customers WHERE id = 1");
      set.upm("clone", "--refresh", "dev", "--mask", set.script("UPDATE nowhere SET email = NULL;"))
          .expect(1);
      set.cluster.awaitReady("dev", 1);
      assertThat(set.sql("dev", "SELECT count(*) FROM customers")).containsExactly("799");

      set.upm("clone", "--refresh", "dev", "--mask", set.script(CustomerSet.MASK)).expect(0);
      assertIsMasked(set);
      assertHasOwnLogins(set);
    }
  }

  /** The server may be down, but must never refuse a declared user's password. */
  private static void refreshWhileLoggingIn(CustomerSet set, String address) {
    var refresh = CompletableFuture.supplyAsync(() -> set.upm("clone", "--refresh", "dev"));
    set.cluster.await(
        "the refresh",
        () -> {
          assertThat(
                  set.loginError(address, "dev-app-connection")
                      .filter(CustomerSet.REFUSED_LOGIN::contains))
              .isEmpty();
          return refresh.isDone();
        });
    refresh.join().expect(0);
    set.cluster.await("the Service", () -> set.loginError(address, "dev-app-connection").isEmpty());
  }

  private static void assertHasRows(CustomerSet set, Set<Long> acknowledged) throws IOException {
    assertThat(
            NumberedWriter.missing(
                set.source.site.ledgerOf("dev", serviceAddress(set)), acknowledged))
        .isEmpty();
  }

  private static void assertHasOwnLogins(CustomerSet set) {
    assertThat(set.logsIn("dev", "orders-admin-connection")).isFalse();
    assertThat(set.logsIn("dev", "app-connection")).isFalse();
    assertThat(set.logsIn("dev", "dev-app-connection")).isTrue();
  }

  private static void assertIsMasked(CustomerSet set) {
    assertThat(set.sql("dev", "SELECT count(*) FROM customers WHERE email LIKE 'user%'"))
        .containsExactly("800");
    assertThat(set.filesWith("dev", CustomerSet.PLANTED)).isEmpty();
  }

  /** The agent must set a snapshot's files aside only once. */
  private static void assertKeepsItsDataAtARestart(CustomerSet set) {
    set.upm("restart", "dev", "--yes").expect(0);
    assertThat(set.sql("dev", "SELECT count(*) FROM migrated")).containsExactly("0");
  }

  private static String serviceAddress(CustomerSet set) {
    return service(set).getSpec().getClusterIP();
  }

  private static Service service(CustomerSet set) {
    return set.cluster
        .client
        .services()
        .inNamespace(set.cluster.namespace)
        .withName("dev-readwrite")
        .get();
  }

  private static Map<String, String> connectionSecret(CustomerSet set) {
    return set.cluster
        .client
        .secrets()
        .inNamespace(set.cluster.namespace)
        .withName("dev-admin-connection")
        .require()
        .getData();
  }
}
