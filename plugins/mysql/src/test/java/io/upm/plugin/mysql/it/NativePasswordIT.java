package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.testkit.engine.LocalImages;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows the advice for old clients of MySQL 8.4, whose authentication plugin is off there. */
@Tag("side-by-side")
class NativePasswordIT {
  static List<String> images() {
    return new LocalImages("mysql")
        .all().stream().filter(image -> image.contains(":8.4.")).toList();
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("images")
  void aParameterEnablesThePluginAtTheNextStart(String image) throws SQLException {
    String alter = "ALTER USER legacy IDENTIFIED WITH mysql_native_password BY 'old'";
    try (MysqlUnit unit = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0))) {
      unit.run("CREATE USER legacy");
      assertThatThrownBy(() -> unit.run(alter)).rootCause().hasMessageContaining("not loaded");

      assertThat(unit.reconfigure(Map.of("mysql_native_password", "true")))
          .extracting(ParameterChange::impact)
          .containsExactly(Impact.RESTART);
      unit.stop();
      unit.start();
      unit.run(alter);

      try (MysqlSession session = unit.session("legacy", "old")) {
        assertThat(session.value("SELECT CURRENT_USER()")).isEqualTo("legacy@%");
      }
    }
  }
}
