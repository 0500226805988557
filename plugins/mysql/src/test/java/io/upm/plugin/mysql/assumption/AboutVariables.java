package io.upm.plugin.mysql.assumption;

import static io.upm.plugin.mysql.assumption.Asked.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Assumptions about how variables affect each other and UPM's statements. */
interface AboutVariables extends Asked {
  int UNKNOWN_TIME_ZONE = 1298;
  int INVALID_VIEW = 1356;

  /** {@code MysqlSession} sets its own sql_mode. Manual, 14.8.1, LIKE. */
  @Test
  default void aBackslashEscapesNothingInLikeWhenASqlModeSaysSo() throws SQLException {
    try (MysqlSession session = server().admin()) {
      String underscore = "SHOW VARIABLES LIKE 'read\\_only'";
      assertThat(session.rows(underscore)).hasSize(1);

      session.run("SET SESSION sql_mode = 'NO_BACKSLASH_ESCAPES'");
      assertThat(session.rows(underscore)).isEmpty();
    }
    server().run("SET GLOBAL sql_mode = 'NO_BACKSLASH_ESCAPES'");
    assertThat(server().rows("SHOW VARIABLES LIKE 'read\\_only'")).as("UPM's own").hasSize(1);
    server().run("SET GLOBAL sql_mode = DEFAULT");
  }

  /** {@code LiveConfigUpdate} records variables that change as a side effect. Manual, 12.3.2. */
  @Test
  default void aCharacterSetBringsItsCollationAlong() {
    server().run("SET GLOBAL character_set_server = latin1");

    assertThat(server().value("SELECT @@GLOBAL.collation_server")).isEqualTo("latin1_swedish_ci");
    server().run("SET GLOBAL character_set_server = DEFAULT");
  }

  /** {@code MysqlSizing} therefore sets both variables. Manual, 17.8.7. */
  @Test
  default void writesInTheBackgroundAreCutToTheMostThatIsSet() {
    server().run("SET GLOBAL innodb_io_capacity = 200");
    server().run("SET GLOBAL innodb_io_capacity_max = 3000");
    server().run("SET GLOBAL innodb_io_capacity = 5000");

    assertThat(
            server().rows("SELECT @@innodb_io_capacity AS usual, @@innodb_io_capacity_max AS most"))
        .containsExactly(Map.of("usual", "3000", "most", "3000"));
  }

  /** {@code StartupTimeZone} checks a time zone before it sets it. Manual, 7.1.15 and 14.7. */
  @Test
  default void aTimeZoneThatIsNotKnownConvertsNothingAndCantBeSet() throws SQLException {
    try (MysqlSession session = server().admin()) {
      String converted = "SELECT CONVERT_TZ('2000-01-01', '+00:00', '%s') IS NULL";
      assertThat(server().value(converted.formatted("Nowhere/Land"))).isEqualTo("1");
      assertThat(server().value(converted.formatted("europe/berlin"))).isEqualTo("0");
      assertThat(error(session, "SET time_zone = 'Nowhere/Land'")).isEqualTo(UNKNOWN_TIME_ZONE);
    }
  }

  /** {@code InvalidViews} recognizes such views by this error. Manual, 15.1.23; ER_VIEW_INVALID. */
  @Test
  default void aViewWithoutItsTableHasNoFields() throws SQLException {
    server().run("CREATE TABLE assumed.gone (n INT PRIMARY KEY)");
    server().run("CREATE VIEW assumed.lost AS SELECT n FROM assumed.gone");
    server().run("DROP TABLE assumed.gone");
    try (MysqlSession session = server().admin()) {
      assertThat(error(session, "SHOW FIELDS FROM assumed.lost")).isEqualTo(INVALID_VIEW);
    }
  }
}
