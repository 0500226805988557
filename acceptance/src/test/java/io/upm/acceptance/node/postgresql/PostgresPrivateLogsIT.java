package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.LoggingSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Pod's log explains failed and slow statements, and has none of their values. */
@Tag("side-by-side")
@Tag("postgresql")
class PostgresPrivateLogsIT {
  private static final String STATEMENTS =
      """
      CREATE TABLE cards (number text PRIMARY KEY, owner text NOT NULL DEFAULT 'a', pin int);
      ALTER ROLE mistyped PASSWORD 'MARK-failed-password';
      ALTER ROLE mistyped PASWORD 'MARK-mistyped-password';
      ALTER ROLE mistyped 'MARK-misplaced-password';
      CREATE ROLE app LOGIN PASSWORD 'MARK-slow-password' \\; SELECT pg_sleep(0.6);
      INSERT INTO cards SELECT 'MARK-slow-value' FROM pg_sleep(0.6);
      INSERT INTO missing VALUES ('first line
      MARK-second-line');
      INSERT INTO cards VALUES ('MARK-slow-value');
      INSERT INTO cards VALUES ('MARK-row', NULL);
      SELECT 'MARK-cast'::int;
      SELECT '{"a": MARK}'::json;
      SELECT pg_sleep(0.6), $1::text \\bind MARK-parameter \\g
      DO $$BEGIN RAISE EXCEPTION 'no credit for %', 'MARK-raised' USING DETAIL = 'MARK-detail'; END$$;
      DO $$BEGIN INSERT INTO cards VALUES ('MARK-slow-value'); END$$;
      COPY cards FROM stdin;
      a\tb\tMARK-copied
      \\.
      SELECT * FROM the_last;
      """;

  @Test
  void hidesValuesUnlessTheSetAsksForThem() {
    try (var set = new LoggingSet("postgresql")) {
      set.send("SET log_min_duration_statement = 500;\n" + STATEMENTS, "-v", "ON_ERROR_STOP=0");

      assertThat(set.awaitPodLog("SELECT * FROM the_last"))
          .doesNotContain("MARK")
          .contains(
              "database system is ready to accept connections",
              "role \"mistyped\" does not exist",
              "syntax error at or near <redacted>",
              "statement: INSERT INTO cards SELECT <redacted>",
              "duplicate key value violates unique constraint \"cards_pkey\"",
              "Key (number)=<redacted>",
              "STATEMENT:  INSERT INTO missing VALUES (<redacted>",
              "invalid input syntax for type integer: <redacted>",
              "PL/pgSQL function inline_code_block line 1 at RAISE",
              "COPY cards, line 1, column pin: <redacted>");
      assertThat(set.fullLog("engine")).contains("Key (number)=(MARK-slow-value)", "MARK-raised");

      set.cluster.edit(
          "UnitSet",
          LoggingSet.NAME,
          spec -> spec.put("env", List.of(Map.of("name", "UPM_LOG_VALUES", "value", "show"))));
      set.cluster.await(
          "a log with values",
          () -> {
            set.send("SELECT * FROM missing WHERE a = 'MARK-shown';");
            return set.upm.runInProcess("logs", LoggingSet.UNIT).out().contains("'MARK-shown'");
          });
    }
  }
}
