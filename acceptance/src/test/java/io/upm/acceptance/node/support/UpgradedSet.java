package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A PostgreSQL 15 set with a pooling proxy, and clients that write through each of its addresses.
 */
final class UpgradedSet implements AutoCloseable {
  static final String NAME = RecoverableSet.NAME;
  static final String COPY = NAME + "-next";
  static final String VERSION = "17.12";
  private static final String PASSWORD = "password-of-the-app";

  final RecoverableSet set;
  final Cluster cluster;
  final Tool tool;
  private final List<SerialWriter> writers = new ArrayList<>();

  UpgradedSet(String namespace, Path directory, String parameters) throws IOException {
    set = new RecoverableSet(namespace, "postgresql", 2, directory);
    cluster = set.cluster;
    tool = set.site.tool;
    set.create(
        ("version: '15.18', storageSize: 2Gi, backup: {store: s3}, resources: {requests: {cpu: 50m, memory: 256Mi}, limits: {memory: 1Gi}},"
                + " proxy: {units: 1, parameters: {pool_mode: transaction}}, parameters: {%s}")
            .formatted(parameters));
    sql(
        "shop",
        "CREATE ROLE app LOGIN PASSWORD '%s'".formatted(PASSWORD),
        SerialWriter.TABLE,
        "ALTER TABLE serials OWNER TO app",
        "CREATE TABLE scratch (id serial PRIMARY KEY)",
        "ALTER TABLE scratch OWNER TO app");
    cluster.awaitReady(NAME + "-proxy", 1);
  }

  /** The superuser also writes to each Pod of both sets, which reveals a second writer. */
  void startClients() {
    String proxy = set.site.address(NAME + "-proxy-svc") + ":6432";
    String service = set.site.address(NAME + "-readwrite");
    for (String host : List.of(proxy, service)) {
      writers.add(
          new SerialWriter(
              "A client of the " + (host.equals(proxy) ? "proxy" : "Service"),
              () -> host,
              "app",
              PASSWORD,
              Duration.ofMillis(50)));
    }
    for (String pod : List.of(NAME + "-0", NAME + "-1", COPY + "-0", COPY + "-1")) {
      writers.add(
          new SerialWriter(
              "A client of " + pod,
              () -> cluster.podAddress(pod),
              "postgres",
              set.site.password(),
              Duration.ofMillis(700)));
    }
    awaitWrites();
  }

  /** Logs in anew through the proxy, and returns the server's version. */
  String versionBehindProxy() {
    return set.sqlAt(set.site.address(NAME + "-proxy-svc") + ":6432", "shop", "SHOW server_version")
        .getFirst();
  }

  Collection<String> errorsBehindProxy() {
    return pooled().errors;
  }

  private SerialWriter pooled() {
    return writers.get(0);
  }

  private SerialWriter direct() {
    return writers.get(1);
  }

  void awaitWrites() {
    for (SerialWriter writer : List.of(pooled(), direct())) {
      int before = writer.acknowledged.size();
      cluster.await("a client writes", () -> writer.acknowledged.size() > before + 10);
    }
  }

  Tool.Result upgrade(String... options) {
    Tool.Result result =
        tool.runInProcess(
            "upgrade",
            Stream.concat(Stream.of(NAME, "--yes"), Stream.of(options)).toArray(String[]::new));
    System.out.print(result.err() + result.out());
    return result;
  }

  /** Runs a command that pauses the writes, and prints what the clients have noticed. */
  Tool.Result move(String option) {
    writers.forEach(SerialWriter::takeLongestGap);
    Tool.Result result = upgrade(option).expect(0);
    awaitWrites();
    System.out.printf(
        "%s: no write for %d ms through the proxy, and %d ms through the Service.%n",
        option, pooled().takeLongestGap().toMillis(), direct().takeLongestGap().toMillis());
    return result;
  }

  Resource<Upgrade> resource() {
    return cluster.client.resources(Upgrade.class).inNamespace(cluster.namespace).withName(NAME);
  }

  Optional<UpgradeProgressStatus> status() {
    return Optional.ofNullable(resource().get()).map(Upgrade::getStatus);
  }

  void awaitFollowing() {
    cluster.await("the fenced set follows", () -> cluster.is("Upgrade", NAME, "Ready"));
  }

  /** Runs statements through the set's Service, and returns the first column of the last query. */
  List<String> sql(String database, String... statements) {
    return set.sqlAt(set.site.address(NAME + "-readwrite"), database, statements);
  }

  void stopClientsAndVerify() throws InterruptedException {
    var acknowledged = new ArrayList<String>();
    for (SerialWriter writer : writers) {
      writer.close();
      acknowledged.addAll(writer.acknowledged);
    }
    assertThat(acknowledged.stream().map(row -> row.split(" ", 2)[0])).doesNotHaveDuplicates();
    var lost = new HashSet<>(acknowledged);
    sql("shop", "SELECT id || ' ' || token FROM serials").forEach(lost::remove);
    assertThat(lost).as("lost writes").isEmpty();
    assertThat(writers.stream().flatMap(writer -> writer.errors.stream()))
        .noneMatch(error -> error.contains("duplicate key"));
    System.out.printf("All %d acknowledged writes exist.%n", acknowledged.size());
  }

  void assertNothingIsLeft() {
    assertThat(cluster.find("UnitSet", COPY)).isEmpty();
    assertThat(
            cluster
                .client
                .persistentVolumeClaims()
                .inNamespace(cluster.namespace)
                .list()
                .getItems())
        .noneMatch(pvc -> pvc.getMetadata().getName().startsWith(COPY));
    for (String unit : set.site.unitNames()) {
      cluster.await(
          unit + " has no objects of the upgrade",
          () -> leftovers(cluster.podAddress(unit)).isEmpty());
    }
  }

  List<String> leftovers(String host) {
    return set.sqlAt(
        host,
        "shop",
        """
        SELECT name FROM (SELECT slot_name::text FROM pg_replication_slots UNION SELECT tgname FROM pg_trigger UNION SELECT evtname FROM pg_event_trigger
          UNION SELECT pubname FROM pg_publication UNION SELECT subname FROM pg_subscription UNION SELECT nspname FROM pg_namespace
          UNION SELECT rolname FROM pg_roles UNION SELECT unnest(setconfig) FROM pg_db_role_setting
          UNION SELECT 'upm.limit of ' || datname FROM pg_database WHERE datconnlimit = 0) n(name) WHERE name ~ 'upm_upgrade|^upm\\.limit|read_only|array_nulls'
        """);
  }

  @Override
  public void close() throws InterruptedException {
    for (SerialWriter writer : writers) {
      writer.close();
    }
    // A failed test may leave a protected copy, which would keep its namespace.
    cluster.client.resources(Upgrade.class).inNamespace(cluster.namespace).delete();
    cluster.await("the upgrade is cancelled", () -> status().isEmpty());
    set.close();
  }
}
