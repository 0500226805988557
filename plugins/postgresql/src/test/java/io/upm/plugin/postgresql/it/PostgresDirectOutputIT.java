package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

/** Tests a server whose output no agent masks, as when an agent of 0.4.0 has started it. */
class PostgresDirectOutputIT {
  @Test
  void logsAnErrorWithoutItsStatementAndDetail() {
    try (var unit = new PostgresUnit(PostgresUnit.IMAGES.all().getLast())) {
      unit.start().sql("CREATE TABLE t AS SELECT 'hidden' AS a", "CREATE UNIQUE INDEX ON t (a)");
      await()
          .atMost(PostgresUnit.PATIENCE)
          .untilAsserted(() -> {
            unit.probe();
            assertThat(unit.value("SHOW log_error_verbosity")).isEqualTo("terse");
          });

      assertThatThrownBy(() -> unit.sql("INSERT INTO t VALUES ('hidden')"))
          .hasStackTraceContaining("duplicate key");
      await().untilAsserted(() -> assertThat(unit.log()).contains("duplicate key"));
      assertThat(unit.log()).doesNotContain("hidden");
    }
  }
}
