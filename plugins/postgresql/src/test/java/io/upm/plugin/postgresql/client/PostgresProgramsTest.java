package io.upm.plugin.postgresql.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PostgresProgramsTest {
  @Test
  void aFailureShowsTheErrorAndNotTheStatement() {
    assertThat(
            PostgresPrograms.lastLines(
                "pg_restore: error: syntax error\nCommand was: CREATE\nFUNCTION\nf()\nRETURNS\nint"))
        .isEqualTo("pg_restore: error: syntax error");
  }
}
