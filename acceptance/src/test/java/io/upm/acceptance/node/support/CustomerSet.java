package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Clone;
import io.upm.api.CloneStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A SQL set with customers whose addresses are secret, and the means to check its clones. */
final class CustomerSet implements AutoCloseable {
  /** Each original address has it, so no file of a masked clone may. */
  static final String PLANTED = "plantedsecret";

  static final String MASK =
      "UPDATE customers SET email = concat('user', id, '@example.org');\nALTER TABLE customers DROP COLUMN card;\n";

  static final List<String> REFUSED_LOGIN = List.of("28P01", "28000", "HY000");

  final RecoverableSet source;
  final Cluster cluster;
  final String engine;
  private final Path directory;

  CustomerSet(String namespace, String engine, int units, String storageClass, Path directory)
      throws IOException {
    this.engine = engine;
    this.directory = directory;
    source =
        new RecoverableSet(
            namespace, engine, units, Files.createDirectory(directory.resolve("bucket")));
    cluster = source.cluster;
    source.create(
        "storageSize: 4Gi, storageClassName: %s, backup: {store: s3}".formatted(storageClass));
    source.sql(
        "shop",
        "CREATE TABLE customers (id int PRIMARY KEY, email varchar(80) UNIQUE, card text)",
        "CREATE TABLE changes (email varchar(80))",
        "INSERT INTO customers WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 900) SELECT i, concat('%1$s', i), '%1$s' FROM n"
            .formatted(PLANTED),
        "DELETE FROM customers WHERE id > 800");
    source.sql(
        "shop",
        source.isMysql
            ? new String[] {
              "ANALYZE TABLE customers UPDATE HISTOGRAM ON card",
              "CREATE TRIGGER audit AFTER UPDATE ON customers FOR EACH ROW INSERT INTO changes VALUES (OLD.email)"
            }
            : new String[] {
              "ANALYZE",
              "CREATE MATERIALIZED VIEW addresses AS SELECT email FROM customers",
              "CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO changes VALUES (OLD.email); RETURN NEW; END'",
              "CREATE TRIGGER audit AFTER UPDATE ON customers FOR EACH ROW EXECUTE FUNCTION audit()",
              "ALTER TABLE customers ENABLE ALWAYS TRIGGER audit"
            });
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: DatabaseUser
        metadata: {name: app}
        spec: {unitSet: orders, database: %s}
        """
            .formatted(source.isMysql ? "information_schema" : "shop"));
    cluster.await("the user", () -> cluster.is("DatabaseUser", "app", "Ready"));
  }

  Tool.Result upm(String command, String... arguments) {
    return upm(cluster, command, arguments);
  }

  static Tool.Result upm(Cluster in, String command, String... arguments) {
    Instant start = Instant.now();
    Tool.Result result = new Tool(in.namespace).runInProcess(command, arguments);
    System.out.printf(
        "$ upm %s %s (%s)%n%s%s",
        command,
        String.join(" ", arguments),
        Duration.between(start, Instant.now()),
        result.err(),
        result.out());
    return result;
  }

  String script(String text) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "mask", ".sql"), text).toString();
  }

  /**
   * Runs statements in shop as the set's administrator, and returns the first column of the last
   * query.
   */
  List<String> sql(String set, String... statements) {
    return sql(cluster, set, statements);
  }

  List<String> sql(Cluster in, String set, String... statements) {
    return source.sqlAs(
        in.podAddress(set + "-0"),
        "shop",
        source.site.administrator(),
        GrowthScenario.secret(in, set + "-admin-connection", "password"),
        statements);
  }

  /** Whether the password in a connection Secret opens a set. */
  boolean logsIn(String set, String secret) {
    Optional<String> error = loginError(cluster.podAddress(set + "-0"), secret);
    error.ifPresent(state -> assertThat(state).isIn(REFUSED_LOGIN));
    return error.isEmpty();
  }

  /** Returns the SQLSTATE of a failed login. */
  Optional<String> loginError(String address, String secret) {
    String url =
        "jdbc:%s://%s/%s"
            .formatted(
                engine, address, source.isMysql ? "?connectTimeout=2000" : "shop?connectTimeout=2");
    try (var _ =
        DriverManager.getConnection(
            url,
            GrowthScenario.secret(cluster, secret, "username"),
            GrowthScenario.secret(cluster, secret, "password"))) {
      return Optional.empty();
    } catch (SQLException e) {
      return Optional.of(String.valueOf(e.getSQLState()));
    }
  }

  /** Returns the files of a set's volume that have a text, also in the base64 of a histogram. */
  List<String> filesWith(String set, String text) {
    String encoded =
        Base64.getEncoder().encodeToString(text.substring(0, 12).getBytes(StandardCharsets.UTF_8));
    return cluster
        .execOrFail(
            set + "-0",
            engine,
            "/bin/sh",
            "-c",
            "test -d /DATA_MOUNT/data && { grep -rlaF -e \"$0\" -e \"$1\" /DATA_MOUNT 2>/dev/null || true; }",
            text,
            encoded)
        .lines()
        .toList();
  }

  CloneStatus status(String clone) {
    return cluster
        .client
        .resources(Clone.class)
        .inNamespace(cluster.namespace)
        .withName(clone)
        .require()
        .getStatus();
  }

  /** Waits until no staging set, snapshot or volume of an attempt remains. */
  void awaitCleanup() {
    cluster.await(
        "the temporary objects are deleted",
        () ->
            Stream.of(
                    "unitsets",
                    "persistentvolumeclaims",
                    "volumesnapshots",
                    "backups.upm.syntropycloud.io")
                .flatMap(kind ->
                    source
                        .site
                        .tool
                        .runKubectl("get", kind, "--output=name")
                        .expect(0)
                        .out()
                        .lines())
                .noneMatch(name -> name.contains("/clone-")));
  }

  @Override
  public void close() {
    source.close();
  }
}
