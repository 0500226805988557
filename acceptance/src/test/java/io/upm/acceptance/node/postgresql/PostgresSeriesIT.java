package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Calls;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.NodeFaults;
import io.upm.acceptance.node.support.Tool;
import io.upm.testkit.DataSafety;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a major upgrade and an image change of a replicated PostgreSQL set with a declared database
 * and user.
 */
@Tag("side-by-side")
@Tag("postgresql")
@Tag("postgresql-15")
class PostgresSeriesIT {
  private static final String SET = "books";
  private static final String FORMER = "15.18";
  private static final String LATER = "17.12";
  private static final String OTHER_IMAGE = "upm.local/postgres-renamed:" + LATER;
  private static final String DATA = "/DATA_MOUNT/data";
  private static final String NAMES =
      "CREATE TABLE names (name text PRIMARY KEY, english text COLLATE \"en_US\" UNIQUE)";
  private static final String MANIFESTS =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: books}
      stringData: {postgres: change-me-1, replication: change-me-2, shop-app: change-me-3}
      ---
      apiVersion: upm.syntropycloud.io/v1alpha2
      kind: UnitSet
      metadata:
        name: books
        annotations: {upm.io/allow-irreversible-upgrade: "17.12"}
      spec:
        type: postgresql
        version: "%s"
        units: 2
        resources:
          requests: {cpu: 100m, memory: 512Mi}
          limits: {memory: 512Mi}
        storages:
          - {name: data, mountPath: /DATA_MOUNT, size: 5Gi}
        secret: {name: books, mountPath: /SECRET_MOUNT}
        topology: {mode: rpl_sync}
        # Debian 13 lacks this zone, so UPM's logins must not send it.
        env: [{name: TZ, value: US/Eastern}]
      ---
      apiVersion: upm.syntropycloud.io/v1alpha1
      kind: Database
      metadata: {name: shop}
      spec:
        unitSet: books
        options: {owner: shop-app, extensions: pg_trgm}
      ---
      apiVersion: upm.syntropycloud.io/v1alpha1
      kind: DatabaseUser
      metadata: {name: shop-app}
      spec:
        unitSet: books
        secretRef: {name: books, key: shop-app}
      """;

  @Test
  void goesToALaterSeriesOnceItIsPreparedAndItsStandbyFollows() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-postgresql-series")) {
      cluster.apply(MANIFESTS.formatted(FORMER));
      cluster.awaitReady(SET, 2);
      cluster.await("the database", () -> cluster.is("Database", "shop", "Ready"));
      cluster.await("the user", () -> cluster.is("DatabaseUser", "shop-app", "Ready"));
      awaitAnswer(cluster, "books-readwrite", "CREATE TABLE titles AS SELECT 15 AS n", "SELECT 1");
      awaitAnswer(cluster, "books-readwrite", NAMES, "CREATE TABLE");
      assertHasTopStatements(cluster);
      assertThatThrownBy(() -> setVersion(cluster)).hasMessageContaining("prepare-upgrade");

      var calls = new Calls(cluster, "postgresql");
      calls.make("prepare", "books-0", "prepare-upgrade", "version: '%s'".formatted(LATER));
      assertThat(Cluster.at(calls.awaitEnd("prepare"), "status", "result")).isEqualTo("Success");
      cluster.await(
          "the unit is prepared",
          () ->
              LATER.equals(
                  Cluster.at(
                      cluster.find("Unit", "books-0").orElseThrow(), "status", "preparedFor")));
      setVersion(cluster);

      String series = "SELECT current_setting('server_version_num')::int / 10000";
      cluster.await(
          "both units have the later series",
          () -> cluster.isReady(SET, 2) && ask(cluster, "books-readonly", series).equals("17"));
      awaitAnswer(cluster, "books-readwrite", "INSERT INTO titles VALUES (17)", "INSERT 0 1");
      DataSafety.verify(
          "the standby has the rows from before and after the upgrade",
          () -> awaitAnswer(cluster, "books-readonly", "SELECT sum(DISTINCT n) FROM titles", "32"));
      assertHasTopStatements(cluster);
      String environment =
          "/proc/%s/environ"
              .formatted(
                  cluster
                      .execOrFail("books-0", "postgresql", "head", "-n1", DATA + "/postmaster.pid")
                      .strip());
      assertThat(cluster.execOrFail("books-0", "postgresql", "cat", environment))
          .contains("TZ=US/Eastern");
      changesOnlyTheImage(cluster, calls);
    }
  }

  /** The first call creates an extension, which the upgrade has to keep. */
  private static void assertHasTopStatements(Cluster cluster) {
    assertThat(new Tool(cluster.namespace).runInProcess("top", SET).expect(0).out())
        .containsIgnoringCase("Total seconds");
  }

  /** The new image is the old one under another name, so the data claims another C library. */
  private static void changesOnlyTheImage(Cluster cluster, Calls calls) {
    NodeFaults.ofClusterUnderTest().tagImage(imageOf(cluster, "books-0"), OTHER_IMAGE);
    for (String unit : List.of("books-0", "books-1")) {
      cluster.execOrFail(
          unit, "postgresql", "sed", "-i", "1c glibc 2.31", DATA + "/upm_sort_rules");
    }
    String fileNode = "SELECT pg_relation_filenode('names_pkey')";
    String before = ask(cluster, "books-readwrite", fileNode);
    assertThat(before).containsOnlyDigits();

    cluster.edit("UnitSet", SET, spec -> spec.put("image", OTHER_IMAGE));
    cluster.await(
        "the check advises a preparation",
        () ->
            Cluster.conditions(cluster.find("UnitSet", SET).orElseThrow())
                .contains("run prepare-upgrade for version " + LATER));
    calls.make("prepare-image", "books-0", "prepare-upgrade", "version: '%s'".formatted(LATER));
    assertThat(Cluster.at(calls.awaitEnd("prepare-image"), "status", "result"))
        .isEqualTo("Success");
    // Otherwise the check is repeated only after some minutes.
    new Tool(cluster.namespace)
        .run("upgrade", SET, "--to", LATER, "--image", OTHER_IMAGE, "--yes")
        .expect(0);

    cluster.awaitReady(SET, 2);
    assertThat(imageOf(cluster, "books-0")).isEqualTo(OTHER_IMAGE);
    awaitAnswer(cluster, "books-readonly", fileNode + " <> " + before, "t");
    assertThatThrownBy(() -> cluster.edit("UnitSet", SET, spec -> spec.put("version", "18.6")))
        .hasMessageContaining("use an image that contains version 18.6");
  }

  private static String imageOf(Cluster cluster, String pod) {
    return cluster.pod(pod).orElseThrow().getSpec().getContainers().getFirst().getImage();
  }

  private static void setVersion(Cluster cluster) {
    cluster.edit("UnitSet", SET, spec -> spec.put("version", LATER));
  }

  private static void awaitAnswer(Cluster cluster, String service, String sql, String answer) {
    cluster.await(sql, () -> ask(cluster, service, sql).equals(answer));
  }

  private static String ask(Cluster cluster, String service, String sql) {
    String address = cluster.service(service).getSpec().getClusterIP();
    String login = "host=%s dbname=shop user=shop-app password=change-me-3 connect_timeout=5";
    return cluster
        .exec("books-0", "postgresql", "psql", "-At", "-c", sql, login.formatted(address))
        .strip();
  }
}
