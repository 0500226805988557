package io.upm.plugin.mysql.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.config.MysqlParameters;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.engine.EngineVersion;
import org.junit.jupiter.api.Test;

class VariableValuesTest {
  private static final Parameter SQL_MODE = find("sql_mode");
  private static final Parameter EVENTS = find("event_scheduler");

  /** 8.0.33 shows this value after a start with {@code sql_mode=ANSI}. */
  @Test
  void knowsWhatACombinedModeStandsFor() {
    String shown = "REAL_AS_FLOAT,PIPES_AS_CONCAT,ANSI_QUOTES,IGNORE_SPACE,ONLY_FULL_GROUP_BY,ANSI";

    assertThat(VariableValues.same(SQL_MODE, "ansi", shown)).isTrue();
    assertThat(VariableValues.same(SQL_MODE, "TRADITIONAL", shown)).isFalse();
    assertThat(VariableValues.same(SQL_MODE, "ANSI_QUOTES", shown)).isFalse();
  }

  /**
   * A server that started with the scheduler DISABLED returns error 1290. Other servers refuse
   * DISABLED with error 1231.
   */
  @Test
  void knowsWhatOnlyAStartGivesOrTakes() {
    assertThat(VariableValues.impact(EVENTS, "ON", "OFF")).isEqualTo(Impact.DYNAMIC);
    assertThat(VariableValues.impact(EVENTS, "ON", "disabled")).isEqualTo(Impact.RESTART);
    assertThat(VariableValues.impact(EVENTS, "DISABLED", "")).isEqualTo(Impact.RESTART);
  }

  private static Parameter find(String name) {
    return MysqlParameters.of(EngineVersion.parse("8.0.33")).find(name).orElseThrow();
  }
}
