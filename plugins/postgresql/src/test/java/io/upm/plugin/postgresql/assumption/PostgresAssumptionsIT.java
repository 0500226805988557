package io.upm.plugin.postgresql.assumption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.plugin.postgresql.config.SettingsTable;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.Password;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the plugin's assumptions on a server of each major version. */
class PostgresAssumptionsIT {
  private static final Map<Integer, PostgresUnit> SERVERS = new TreeMap<>();

  @BeforeAll
  static void start() {
    for (String image : PostgresUnit.IMAGES.all()) {
      var unit = new PostgresUnit(image);
      SERVERS.put(PostgresEngine.majorVersion(unit.instance()), unit);
      // A library's settings appear in pg_settings only when it is loaded.
      unit.parameters().put("shared_preload_libraries", "pg_stat_statements,auto_explain");
    }
    SERVERS.values().parallelStream().forEach(PostgresUnit::start);
  }

  @AfterAll
  static void stop() {
    SERVERS.values().parallelStream().forEach(PostgresUnit::close);
  }

  @Test
  void tableOfParametersIsWhatTheServersSay() throws Exception {
    var table = new SettingsTable();
    for (var server : SERVERS.entrySet()) {
      try (PostgresSession session = server.getValue().session("postgres")) {
        table.add(server.getKey(), session);
      }
    }
    Path file = Path.of("src/main/resources/io/upm/plugin/postgresql/config/parameters.table");
    assertThat(SERVERS).containsOnlyKeys(15, 16, 17, 18);
    if (Boolean.getBoolean("upm.golden.update")) {
      Files.writeString(file, table.text());
    }
    assertThat(file).hasContent(table.text());
  }

  static List<Integer> series() {
    return List.copyOf(SERVERS.keySet());
  }

  /** All users of {@code Quoted} rely on this. Manual, "Lexical Structure". */
  @ParameterizedTest
  @MethodSource("series")
  void readsQuotedTextBackAsItIs(int major) throws SQLException {
    String text = "a'b\"c\\d ? {x} $$; --ü\\";
    try (PostgresSession session = SERVERS.get(major).session("postgres")) {
      assertThat(
              session.rows(
                  "SELECT %s AS %s, ?::text AS bound"
                      .formatted(Quoted.literal(text), Quoted.identifier(text)),
                  "b"))
          .containsExactly(Map.of(text, text, "bound", "b"));
    }
  }

  /** {@code PostgresLiveSettings} relies on this. Manual, "pg_file_settings". */
  @ParameterizedTest
  @MethodSource("series")
  void reportsAWrongValueInAFileBeforeAReload(int major) {
    PostgresUnit unit = SERVERS.get(major);
    SettingsFile.write(
        unit.layout().liveSettings(), Map.of("TimeZone", "Mars/Base", "require_tls", "on"));
    String wrong =
        unit.value("SELECT string_agg(name, ',') FROM pg_file_settings WHERE error IS NOT NULL");
    SettingsFile.write(unit.layout().liveSettings(), Map.of());

    assertThat(wrong).isEqualTo("TimeZone");
  }

  /** {@code RolePasswords} relies on this. Manual, "PostgreSQL Error Codes". */
  @ParameterizedTest
  @MethodSource("series")
  void answersAnUnknownRoleAsAWrongPassword(int major) {
    var login = PostgresLogin.local(SERVERS.get(major).instance(), "nobody", Password.of("x"));

    assertThatThrownBy(() -> PostgresSession.open(login, PostgresUnit.PATIENCE).close())
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(PostgresFailure.isWrongPassword(e)).isTrue());
  }

  /** {@code HostRules} relies on this. Manual, "pg_hba_file_rules". */
  @ParameterizedTest
  @MethodSource("series")
  void takesAllHostRules(int major) {
    assertThat(
            SERVERS
                .get(major)
                .value(
                    "SELECT string_agg(DISTINCT coalesce(error, auth_method), ',') FROM pg_hba_file_rules"))
        .isEqualTo("scram-sha-256");
  }

  /** {@code MetricQuery} relies on this. Manual, "The Cumulative Statistics System". */
  @ParameterizedTest
  @MethodSource("series")
  void hasTheFiguresThatAreAskedFor(int major) {
    PostgresUnit unit = SERVERS.get(major);

    assertThat(
            unit.lifecycle()
                .metrics()
                .orElseThrow()
                .collect(unit.instance(), PostgresUnit.PATIENCE))
        .extracting(sample -> sample.family().name())
        .contains(
            "postgresql_wal_written_bytes_total",
            "postgresql_sessions",
            "postgresql_transaction_id_age",
            "postgresql_checksum_failures_total");
  }

  /** DeclaredNames refuses longer names. Manual, 4.1.1. */
  @Test
  void aNameIsCutAfter63BytesWithoutAnError() {
    for (PostgresUnit server : SERVERS.values()) {
      assertThat(server.value("SELECT '%s'::name".formatted("ü".repeat(32))))
          .isEqualTo("ü".repeat(31));
    }
  }

  /**
   * ApplyPostgresDatabase finishes such a database, also after a crash. Manual, CREATE DATABASE.
   */
  @Test
  void aNewDatabaseHasNoPrivilegesOfItsTemplate() {
    for (PostgresUnit server : SERVERS.values()) {
      server.sql("CREATE DATABASE closed TEMPLATE template0 ALLOW_CONNECTIONS false");
      String bare = server.value("SELECT datacl IS NULL FROM pg_database WHERE datname = 'closed'");
      server.sql("DROP DATABASE closed");
      assertThat(bare).isEqualTo("t");
    }
  }

  /**
   * CollationVersions and prepare-upgrade refer to these by OID. See pg_*.dat in the source code.
   */
  @Test
  void defaultCollationFirstSuperuserAndCatalogHaveFixedNumbers() {
    String names = "SELECT concat_ws(' ', 100::regcollation, 10::regrole, 11::regnamespace)";
    for (PostgresUnit server : SERVERS.values()) {
      assertThat(server.value(names)).isEqualTo("\"default\" postgres pg_catalog");
    }
  }
}
