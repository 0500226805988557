package io.upm.plugin.kit.activity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SqlDialectTest {
  @Test
  void keepsNamesAndPlaceholders() {
    assertThat(
            SqlDialect.STANDARD.withoutLiterals(
                "UPDATE \"it's\" SET c1 = 'a''b', d = 1.5e3 /* x */ WHERE e = $1"))
        .isEqualTo("UPDATE \"it's\" SET c1 = ?, d = ? ? WHERE e = $1");
    assertThat(SqlDialect.BACKTICKS.withoutLiterals("SELECT `it's`, \"a\", 0xFF FROM t2"))
        .isEqualTo("SELECT `it's`, ?, ? FROM t2");
  }

  @Test
  void leavesNothingOfAnAmbiguousOrTruncatedLiteral() {
    for (SqlDialect dialect : SqlDialect.values()) {
      assertThat(
              List.of(
                  "'a\\' private'",
                  "'a\\', 'private'",
                  "'cut private",
                  "-- it's\n'private'",
                  "/* a /* b */ private */"))
          .map(dialect::withoutLiterals)
          .noneMatch(text -> text.contains("private"));
    }
    assertThat(SqlDialect.STANDARD.withoutLiterals("DO $a$ $$ private $a$; $$private"))
        .isEqualTo("DO ?; ?");
  }
}
