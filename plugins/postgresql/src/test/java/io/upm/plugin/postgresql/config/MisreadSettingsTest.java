package io.upm.plugin.postgresql.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.PostgresPlugin;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MisreadSettingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          max_connections        | 0100   | is 64; write 100, or 64
          work-mem               | 0100MB | is 64MB; write 100MB, or 64MB
          statement_timeout      | 09s    | not a valid one; write 9s
          pg_stat_statements.max | 05000  | 2560; write 5000
          cron.max_running_jobs  | 010    | 8; write 10
          timezone               | UTC+2  | 2 hours behind UTC; write a name such as Europe/Berlin, or <+02>-02 for 2 hours ahead of UTC, or <-02>+02
          TimeZone               | gmt -8 | 8 hours ahead of UTC; write a name such as Europe/Berlin, or <-08>+08
          TimeZone               | +05:30 | 5:30 hours behind UTC; write a name such as Europe/Berlin, or <+0530>-05:30
          TimeZone               | +0100  | 100 hours; write a name such as Europe/Berlin, or <+01>-01
          log_timezone           | +2     | 2 hours behind UTC
          """)
  void saysHowTheServerReadsAValueAndWhatToWrite(String name, String value, String message) {
    assertThat(misread(name, value))
        .singleElement()
        .satisfies(problem -> assertThat(problem.field()).isEqualTo("spec.parameters." + name))
        .satisfies(problem -> assertThat(problem.allowed()).contains(message));
  }

  @ParameterizedTest
  @CsvSource({
    "max_connections, 100",
    "max_connections, 007",
    "max_connections, 010k",
    "statement_timeout, 0",
    "statement_timeout, 010.5s",
    "vacuum_cost_delay, 010",
    "random_page_cost, 010",
    "search_path, 0100",
    "pgaudit.log_file_mode, 0600",
    "shop.branch, 0100",
    "TimeZone, Europe/Berlin",
    "TimeZone, Etc/GMT+2",
    "TimeZone, UTC+0",
    "TimeZone, +2",
    "TimeZone, <+02>-02",
    "TimeZone, EST5EDT",
    "TimeZone, JST-9"
  })
  void acceptsWhatTheServerReadsAsItIsMeant(String name, String value) {
    assertThat(misread(name, value)).isEmpty();
  }

  private static List<Problem> misread(String name, String value) {
    return new PostgresPlugin()
        .misreadParameters(
            Map.of(name, value, "shared_preload_libraries", "pg_stat_statements, pgaudit,pg_cron"),
            EngineVersion.parse("17.2"));
  }
}
