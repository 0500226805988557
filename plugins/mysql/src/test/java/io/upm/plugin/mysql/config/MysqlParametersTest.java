package io.upm.plugin.mysql.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.MysqlInstances;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Parameter;
import io.upm.spi.engine.EngineVersion;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MysqlParametersTest {
  /** UPM manages these variables. A user's value would break replication or the Pod. */
  private static final Set<String> OURS =
      Set.of(
          "server_id",
          "server_uuid",
          "gtid_mode",
          "enforce_gtid_consistency",
          "log_bin",
          "log_replica_updates",
          "read_only",
          "super_read_only",
          "skip_replica_start",
          "datadir",
          "port",
          "socket",
          "report_host",
          "rpl_semi_sync_source_enabled",
          "rpl_semi_sync_replica_enabled",
          "relay_log_recovery",
          "skip_name_resolve");

  @ParameterizedTest
  @ValueSource(strings = {"8.0.26", "8.0.33", "8.0.41", "8.4.5", "9.0.1", "9.7.4"})
  void everyVersionHasAtLeastAsManyAsBefore(String version) {
    assertThat(MysqlParameters.of(EngineVersion.parse(version)).all())
        .hasSizeGreaterThanOrEqualTo(150)
        .extracting(Parameter::name)
        .doesNotContainAnyElementsOf(OURS);
  }

  /** These options are common in a user's own my.cnf, and UPM refuses them. */
  @Test
  void saysWhatToDoInsteadOfOptionsThatCanNotBeSet() {
    EngineVersion version = EngineVersion.parse("8.0.33");

    assertThat(UnsupportedOptions.advice("default-authentication-plugin", version).orElseThrow())
        .contains("ALTER USER", "mysql_native_password");
    assertThat(
            UnsupportedOptions.advice(
                "default_authentication_plugin", EngineVersion.parse("9.7.4")))
        .hasValueSatisfying(advice -> assertThat(advice).doesNotContain("ALTER USER"));
    assertThat(UnsupportedOptions.advice("server-id", version))
        .hasValue("leave it out, because UPM sets it");
    assertThat(MysqlParameters.of(version).all())
        .extracting(Parameter::name)
        .allSatisfy(name -> assertThat(UnsupportedOptions.advice(name, version)).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "slave_parallel_workers, replica_parallel_workers",
    "slave-net-timeout, replica_net_timeout",
    "log_slow_slave_statements, log_slow_replica_statements",
    "rpl_semi_sync_master_wait_for_slave_count, rpl_semi_sync_source_wait_for_replica_count",
    "tx_isolation, transaction_isolation",
    "expire_logs_days, 'binlog_expire_logs_seconds, in seconds'",
    "innodb_log_file_size, 'innodb_redo_log_capacity, the size of all its files together'"
  })
  void leadsPreviousNamesToPresentOnes(String former, String present) {
    assertThat(UnsupportedOptions.advice(former, EngineVersion.parse("8.0.33")))
        .hasValue("write " + present);
  }

  @ParameterizedTest
  @CsvSource({
    "8.0.26, standalone",
    "8.0.33, rpl_semi_sync",
    "8.4.5, rpl_semi_sync",
    "9.7.4, group_replication"
  })
  void knowsAllThatUpmWrites(String version, String mode) {
    var instance = MysqlInstances.anInstance().version(version).mode(mode).build();
    var catalog = MysqlParameters.of(instance.version());
    String file =
        new MysqlConfig().render(new ConfigInput(instance, Map.of())).getFirst().content();

    assertThat(file.substring(file.indexOf("[mysqld]")).lines())
        .filteredOn(line -> line.contains(" = ") && !line.startsWith("#"))
        .map(line -> line.split(" = ", 2)[0].replaceFirst("^loose_", ""))
        .filteredOn(name -> catalog.find(name).isEmpty())
        .hasSizeGreaterThan(20)
        .allSatisfy(name ->
            assertThat(UnsupportedOptions.advice(name, instance.version()))
                .hasValue("leave it out, because UPM sets it"));
    assertThat(UnsupportedOptions.advice("log_slave_updates", instance.version())).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"16k", "16384", "16 KiB"})
  void pagesAreAsLargeAsTheManualWritesIt(String size) {
    var catalog = MysqlParameters.of(EngineVersion.parse("8.0.33"));

    assertThat(catalog.check(Map.of("innodb_page_size", size))).isEmpty();
    assertThat(catalog.normalize(Map.of("innodb_page_size", size)))
        .containsEntry("innodb_page_size", "16384");
    assertThat(catalog.check(Map.of("innodb_page_size", "17k"))).hasSize(1);
  }

  @Test
  void knowsWhatCameAndWent() {
    assertThat(find("8.0.29", "innodb_redo_log_capacity")).isFalse();
    assertThat(find("8.0.29", "innodb_log_file_size")).isTrue();
    assertThat(find("8.0.30", "innodb_redo_log_capacity")).isTrue();
    assertThat(find("8.0.30", "innodb_log_file_size")).isFalse();
    assertThat(find("8.0.33", "set_operations_buffer_size")).isFalse();
    assertThat(find("9.7.4", "set_operations_buffer_size")).isTrue();
  }

  @Test
  void dataKeepTheSizeOfTheirPagesAndTheCaseOfTheirNames() {
    var wanted =
        Map.of("lower_case_table_names", "1", "innodb_page_size", "8192", "max_connections", "9");

    assertThat(MysqlParameters.of(EngineVersion.parse("8.0.33")).checkChange(Map.of(), wanted))
        .extracting(Problem::field)
        .containsExactly(
            "spec.parameters.innodb_page_size", "spec.parameters.lower_case_table_names");
  }

  @Test
  void modesAreWrittenAsTheServerReadsThem() {
    var given = Map.of("sql_mode", "strict_trans_tables, NO_ENGINE_SUBSTITUTION");
    var catalog = MysqlParameters.of(EngineVersion.parse("8.0.33"));

    assertThat(catalog.check(given)).isEmpty();
    assertThat(catalog.normalize(given))
        .containsEntry("sql_mode", "strict_trans_tables,NO_ENGINE_SUBSTITUTION");
  }

  /** Both variables accept 99.5 (8.0.33 and 9.7.4), although the server reports integer bounds. */
  @Test
  void sharesOfChangedPagesHaveDecimals() {
    var given =
        Map.of("innodb_max_dirty_pages_pct", "99.9", "innodb_max_dirty_pages_pct_lwm", "99.5");

    assertThat(MysqlParameters.of(EngineVersion.parse("8.0.33")).check(given)).isEmpty();
  }

  private static boolean find(String version, String name) {
    return MysqlParameters.of(EngineVersion.parse(version)).find(name).isPresent();
  }
}
