package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.client.PostgresClient;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import io.upm.spi.instance.ProcessRunner;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A server with a new database for each test. An export changes nothing, so that server is the
 * temporary one before each accident, and the primary after it.
 */
@ParameterizedClass
@MethodSource("images")
@SuppressWarnings("NullAway.Init")
abstract class PostgresRecoveryFixture {
  @TempDir private static Path directory;
  static ObjectStoreFixture bench;
  static PostgresUnit unit;
  @Parameter String image;
  String database;

  static List<String> images() {
    return Stream.of(PostgresUnit.IMAGES.oldestUnlessLong(), PostgresUnit.IMAGES.newestUnlessLong())
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  @BeforeParameterizedClassInvocation
  static void start(String image) throws IOException {
    bench = new ObjectStoreFixture(image, Files.createTempDirectory(directory, "store"));
    unit = bench.unit();
    unit.parameters().put("wal_level", "logical");
    unit.become(unit.instance().version(), PostgresRecoveryCalls.TEMPORARY, List.of()).start();
    unit.sql("CREATE ROLE shopkeeper; CREATE ROLE clerk; CREATE ROLE trainee");
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    bench.close();
  }

  @BeforeEach
  void createDatabase() {
    database = "Shop " + UUID.randomUUID();
    unit.sql("CREATE DATABASE \"%s\" OWNER shopkeeper".formatted(database));
  }

  PostgresRecoveryCalls export(@Nullable String table) {
    return new PostgresRecoveryCalls(bench, unit, database, table).exportFrom(unit);
  }

  /** pg_dump has no part in a table's recovery, so it is an independent judge. */
  String dump(String... options) {
    ProcessRunner.Result result =
        unit.box()
            .run(
                PostgresClient.superuser(unit.context())
                    .spec("pg_dump", database, List.of(options)),
                new byte[0],
                PostgresUnit.PATIENCE);
    assertThat(result.succeeded()).as(result.output()).isTrue();
    return result.output().replaceAll("(?m)^\\\\(un)?restrict .*", "");
  }

  void assertDump(String expected, List<String> notes) {
    assertThat(new ByteArrayInputStream(dump().getBytes(StandardCharsets.UTF_8)))
        .as("%s", notes)
        .hasContent(expected);
  }

  static RecoveredData.Table table(String name, long rows) {
    return new RecoveredData.Table(new TableName("public", name), rows);
  }

  void createRentals() throws IOException {
    runScript("rentals");
  }

  void runScript(String name) throws IOException {
    String script =
        "SET ROLE shopkeeper; SET search_path = public;\n"
            + Files.readString(Path.of("src/test/resources/recovery/" + name + ".sql"));
    ProcessRunner.Result result =
        unit.box()
            .run(
                PostgresClient.superuser(unit.context()).withTriggers().psql(database),
                script.getBytes(StandardCharsets.UTF_8),
                PostgresUnit.PATIENCE);
    assertThat(result.succeeded()).as(result.output()).isTrue();
  }

  void asOwner(String statements) throws SQLException {
    asSuperuser("SET ROLE shopkeeper; " + statements);
  }

  void asSuperuser(String statements) throws SQLException {
    try (PostgresSession session = unit.session(database)) {
      session.rowsOfEach(
          "SET awkward.is_test = on; SET search_path = public, \"Odd schema\"", statements);
    }
  }

  String value(String query) throws SQLException {
    try (PostgresSession session = unit.session(database)) {
      return session.value(query);
    }
  }
}
