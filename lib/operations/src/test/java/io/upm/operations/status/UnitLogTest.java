package io.upm.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UnitLogTest {
  @Test
  void hidesTheValuesOfEachSourceEvenInsideAStatement() {
    String tail =
        """
        \tprivate');
        {"time":"now","unit":"a-0","source":"slow","message":"private');"}
        2026-11-22 20:15:04.120 UTC [5] STATEMENT:  SELECT 'private
        2026-11-22T20:15:04.120Z WARN agent Operations: Key (id)=(private) already exists
        {"time":"now","unit":"a-0","source":"slow","message":"SET timestamp=1;"}
        {"time":"now","unit":"a-0","source":"slow","message":"DO 'private';"}
        \tprivate'
        """;

    assertThat(UnitLog.withoutValues(tail))
        .doesNotContain("private")
        .contains("SELECT <redacted>", "already exists", "\"message\":\"DO <redacted>\"");
  }

  @Test
  void keepsALogOfAnUnknownFormat() {
    assertThat(UnitLog.withoutValues("it's up\n")).isEqualTo("it's up\n");
  }
}
