package io.upm.plugin.kit.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.client.SqlSession;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CustomMetricsTest {
  @ParameterizedTest
  @CsvSource({
    "42501, permission denied for table item, GRANT SELECT ON <table> TO exporter, spec.parameters",
    "57014, canceling statement due to statement timeout, 5 s, GRANT",
    "22P02, invalid input private, SQLSTATE 22P02, private",
    "42601, syntax error, spec.parameters, rant"
  })
  void theAdviceFitsTheFailure(String state, String message, String expected, String unexpected) {
    var sessions =
        new CustomMetrics.Sessions() {
          @Override
          public String user() {
            return "exporter";
          }

          @Override
          public SqlSession open(String database, Duration timeout) throws SQLException {
            throw new SQLException(message, state);
          }

          @Override
          public void restrict(SqlSession session, String database) {}
        };
    try (var metrics = new CustomMetrics(Clock.systemUTC())) {
      assertThat(metrics.run("-- metric: a\nSELECT 1", sessions).get("custom_a"))
          .contains(expected)
          .doesNotContain(unexpected);
    }
  }
}
