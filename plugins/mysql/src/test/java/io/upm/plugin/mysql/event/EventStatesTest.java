package io.upm.plugin.mysql.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.binlog.LoggedStatement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventStatesTest {
  private static final String CREATE_DISABLED =
      "CREATE EVENT IF NOT EXISTS e ON SCHEDULE EVERY 1 DAY DISABLE DO DO 1";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "alter event É disable",
        "ALTER EVENT `shop` . \"e\" DISABLE ON REPLICA",
        "/* a tool */ ALTER -- why\n EVENT # because\n shop.e DISABLE",
        "/*!50106 ALTER*/ /*!50117 DEFINER=`a``b`@`%`*/ /*!50106 EVENT e DISABLE */",
        "ALTER DEFINER = event@db.example EVENT e DISABLE",
        "ALTER DEFINER = 'o\\'neil'@'%' EVENT e DISABLE",
        "ALTER DEFINER = CURRENT_USER() EVENT e DISABLE",
        "ALTER DEFINER = CURRENT_USER EVENT e DISABLE; ALTER EVENT e ON SCHEDULE EVERY 1 DAY",
        "ALTER EVENT e RENAME TO other.enable DISABLE; ALTER EVENT other.enable RENAME TO e",
        "DROP EVENT IF EXISTS e;" + CREATE_DISABLED,
        "DROP SCHEMA shop;" + CREATE_DISABLED
      })
  void theseStatementsDisableAnEvent(String script) {
    assertThat(isEnabledAfter(script, new EventStates(/* lowerCaseDatabases= */ false))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        CREATE_DISABLED,
        "ALTER TABLE e DISABLE KEYS",
        "ALTER EVENT SHOP.e DISABLE",
        "ALTER EVENT e /* DISABLE */ COMMENT 'DISABLE'",
        "ALTER EVENT e DO ALTER EVENT e DISABLE",
        "CREATE DEFINER=`a`@`%` PROCEDURE p() ALTER EVENT e DISABLE",
        "ALTER EVENT e DISABLE; ALTER EVENT e ENABLE"
      })
  void theseStatementsLeaveItEnabled(String script) {
    assertThat(isEnabledAfter(script, new EventStates(/* lowerCaseDatabases= */ false))).isTrue();
  }

  @Test
  void ignoresTheCaseOfDatabasesIfTheServerDoes() {
    var states = new EventStates(/* lowerCaseDatabases= */ true);

    assertThat(isEnabledAfter("ALTER EVENT SHOP.e DISABLE", states)).isFalse();
  }

  private static boolean isEnabledAfter(String script, EventStates states) {
    states.add("shop", "e", /* isEnabled= */ true);
    for (String text : script.split(";", -1)) {
      states.follow(new LoggedStatement("shop", text, /* inEngine= */ false));
    }
    return states.isEnabled("shop", "e");
  }
}
