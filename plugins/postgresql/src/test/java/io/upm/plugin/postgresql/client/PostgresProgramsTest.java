package io.upm.plugin.postgresql.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PostgresProgramsTest {
  @Test
  void aFailureShowsTheErrorAndTheObjectButNoLiteral() {
    assertThat(
            PostgresPrograms.lastLines(
                "pg_restore: error: syntax error\nCommand was: CREATE\nFUNCTION\nf()\nRETURNS\nint AS $$secret$$"))
        .isEqualTo(
            "pg_restore: error: syntax error; the statement begins: CREATE FUNCTION f() RETURNS int AS");
    assertThat(
            PostgresPrograms.lastLines(
                "error\nCommand was: CREATE USER MAPPING FOR a SERVER b OPTIONS (\n password 'secret');"))
        .endsWith("FOR a SERVER b OPTIONS ( password");
  }
}
