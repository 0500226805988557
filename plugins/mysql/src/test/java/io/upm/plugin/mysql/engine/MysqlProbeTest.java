package io.upm.plugin.mysql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.instance.Health;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MysqlProbeTest {
  /**
   * The errors are: too many connections, wrong password, aborted session, too many connections of
   * one user, expired password, locked account, and TLS required.
   */
  @ParameterizedTest
  @ValueSource(ints = {1040, 1045, 1184, 1203, 1862, 3118, 3159})
  void whoeverSaysNoServesOthers(int error) {
    Health health = MysqlProbe.healthAfterFailure(new SQLException("no", "HY000", error));

    assertThat(health.alive()).isTrue();
    assertThat(health.ready()).isTrue();
    assertThat(health.facts()).containsKey("probe");
  }

  @Test
  void whoSaysNothingIsDownAndWhoEndsServesNobody() {
    assertThat(MysqlProbe.healthAfterFailure(new SQLException("the connection broke")).alive())
        .isFalse();
    assertThat(MysqlProbe.healthAfterFailure(new SQLException("shutdown", "08S01", 1053)))
        .isEqualTo(Health.notReady("it answers with error 1053: shutdown"));
    assertThat(
            MysqlProbe.healthAfterFailure(new SQLException("offline mode", "HY000", 3032)).ready())
        .isFalse();
  }
}
