package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.upm.api.Recovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A set of a SQL engine with backups, the database shop, and the means to recover data in it. */
final class RecoverableSet implements AutoCloseable {
  static final String NAME = StandbySite.SET;

  private static final int ROWS_PER_STATEMENT = 25_000;

  final StandbySite site;
  final Cluster cluster;
  final boolean isMysql;
  private final HostStore store;

  RecoverableSet(String namespace, String engine, int units, Path directory) throws IOException {
    site =
        new StandbySite(System.getenv("UPM_KUBECONFIG"), namespace + "-" + engine, engine, units);
    cluster = site.cluster;
    isMysql = engine.equals("mysql");
    store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory);
    store.declareIn(cluster);
  }

  /** Creates the set with these fields of its spec, and waits for its first backup. */
  void create(String fields) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: orders}
        spec: {type: %s, units: %d, %s}
        """
            .formatted(isMysql ? "mysql" : "postgresql", site.unitNames().size(), fields));
    site.awaitReady();
    cluster.await(
        "the first backup",
        () -> cluster.is("BackupSchedule", NAME + "-backup", "LastBackupSucceeded"));
    sql(systemDatabase(), "CREATE DATABASE shop");
  }

  String systemDatabase() {
    return isMysql ? "mysql" : "postgres";
  }

  /** Runs statements on the primary, and returns the first column of the last query. */
  List<String> sql(String database, String... statements) {
    return sqlAt(
        cluster.podAddress(site.unitNames().size() == 1 ? NAME + "-0" : site.primary()),
        database,
        statements);
  }

  List<String> sqlAt(String host, String database, String... statements) {
    return sqlAs(host, database, site.administrator(), site.password(), statements);
  }

  List<String> sqlAs(
      String host, String database, String user, String password, String... statements) {
    String url = "jdbc:%s://%s/%s".formatted(isMysql ? "mysql" : "postgresql", host, database);
    var values = new ArrayList<String>();
    try (Connection connection = DriverManager.getConnection(url, user, password);
        var statement = connection.createStatement()) {
      for (String text : statements) {
        if (statement.execute(text)) {
          values.clear();
          for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
            values.add(rows.getString(1));
          }
        }
      }
      return values;
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  /** Creates a table in shop with two indexes, whose rows have about 1 kB. */
  void createTable(String table, int rows) {
    sql(
        "shop",
        "CREATE TABLE %s (id int PRIMARY KEY, code int UNIQUE, body text)".formatted(table));
    String body =
        IntStream.range(0, 5)
            .mapToObj(part ->
                (isMysql ? "SHA2(i * 5 + %d, 256)" : "encode(sha256(int4send(i * 5 + %d)), 'hex')")
                    .formatted(part))
            .collect(Collectors.joining(", ", "repeat(concat(", "), 3)"));
    for (int first = 1; first <= rows; first += ROWS_PER_STATEMENT) {
      sql(
          "shop",
          isMysql ? "SET cte_max_recursion_depth = " + ROWS_PER_STATEMENT : "SELECT 1",
          "INSERT INTO %s WITH RECURSIVE n (i) AS (SELECT %d UNION ALL SELECT i + 1 FROM n WHERE i < %d) SELECT i, -i, %s FROM n"
              .formatted(table, first, Math.min(rows, first + ROWS_PER_STATEMENT - 1), body));
    }
  }

  long count(String table) {
    return Long.parseLong(sql("shop", "SELECT count(*) FROM " + table).getFirst());
  }

  List<String> tablesLike(String prefix) {
    return sql(
        "shop",
        "SELECT table_name FROM information_schema.tables WHERE table_name LIKE '%s%%'"
            .formatted(prefix));
  }

  Tool.Result recover(String... options) {
    Tool.Result result =
        site.tool.runInProcess(
            "recover",
            Stream.concat(Stream.of(NAME, "--yes"), Stream.of(options)).toArray(String[]::new));
    System.out.print(result.err() + result.out());
    return result;
  }

  Tool.Result recoverTable(String table, String... options) {
    return recover(
        Stream.concat(Stream.of("--database", "shop", "--table", table), Stream.of(options))
            .toArray(String[]::new));
  }

  NonNamespaceOperation<Recovery, KubernetesResourceList<Recovery>, Resource<Recovery>>
      recoveries() {
    return cluster.client.resources(Recovery.class).inNamespace(cluster.namespace);
  }

  /** Checks that no temporary set, PVC, dump, archive or staging object remains. */
  void assertNothingIsLeft() throws IOException {
    assertThat(cluster.list("UnitSet")).noneMatch(RecoverableSet::isTemporary);
    assertThat(
            cluster
                .client
                .persistentVolumeClaims()
                .inNamespace(cluster.namespace)
                .list()
                .getItems())
        .noneMatch(RecoverableSet::isTemporary);
    cluster.await(
        "the calls are deleted",
        () -> cluster.list("GrpcCall").stream().noneMatch(RecoverableSet::isTemporary));
    try (var folders =
        Files.newDirectoryStream(
            store.file("s3://" + HostStore.BUCKET, cluster.namespace), "*recovery*")) {
      for (Path folder : folders) {
        try (Stream<Path> files = Files.walk(folder)) {
          assertThat(files.filter(Files::isRegularFile)).isEmpty();
        }
      }
    }
    assertThat(
            sql(
                "shop",
                isMysql
                    ? "SELECT schema_name FROM information_schema.schemata UNION SELECT table_name FROM information_schema.tables"
                    : "SELECT nspname FROM pg_namespace UNION SELECT relname FROM pg_class UNION SELECT datname FROM pg_database UNION SELECT rolname FROM pg_roles"))
        .noneMatch(name -> name.matches(".*upm_(recovery|load|restore).*"));
  }

  private static boolean isTemporary(HasMetadata object) {
    return object.getMetadata().getName().startsWith("recovery-");
  }

  @Override
  public void close() {
    try (var _ = store) {
      site.close();
    }
  }
}
