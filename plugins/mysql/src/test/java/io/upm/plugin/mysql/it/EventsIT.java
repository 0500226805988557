package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.event.PreviousSourceEvents;
import io.upm.spi.Password;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests scheduled events on real servers. A replica has all of them disabled (manual, 19.5.1.16).
 */
@ParameterizedClass(name = "{0}")
@MethodSource("io.upm.plugin.mysql.it.Trio#ofOldestUnlessLong")
final class EventsIT {
  /** Selects an event's definition, without its modification time and its originating server. */
  private static final String EVENTS =
      "SELECT event_name, status, definer, time_zone, event_definition, event_type, execute_at,"
          + " interval_value, interval_field, sql_mode, starts, ends, on_completion, event_comment,"
          + " character_set_client, collation_connection, database_collation"
          + " FROM information_schema.events WHERE event_schema = 'shop' ORDER BY event_name";

  /** This table records the servers on which an event has run. */
  static final String RAN = "CREATE TABLE shop.ran (server BIGINT PRIMARY KEY)";

  /** This event inserts one row for each server on which it runs. */
  static final String RUNS =
      "ON SCHEDULE EVERY 1 SECOND DO INSERT IGNORE INTO shop.ran VALUES (@@GLOBAL.server_id)";

  private final Trio trio;

  EventsIT(Trio trio) {
    this.trio = trio;
  }

  @Test
  void goOnAsTheyWereWhoeverTakesOver() throws SQLException {
    trio.loop().use(new MysqlAgents(trio.units()));
    make();
    List<Map<String, String>> events = trio.a().rows(EVENTS);
    awaitKnown("shop.idle");
    assertThat(asked(trio.a().value("SELECT @@server_uuid"))).containsExactly("shop.idle");
    assertThat(asked("another")).isEmpty();

    trio.loop().use(MysqlLoop.spec(MysqlEngine.SEMI_SYNC, List.of(trio.b(), trio.a(), trio.c())));
    awaitSame(events, "db-1");

    trio.b().run("ALTER DEFINER = owner@'%' EVENT shop.`odd `` name` DISABLE");
    List<Map<String, String>> changed = trio.b().rows(EVENTS);
    assertThat(changed).isNotEqualTo(events);
    awaitKnown("shop.idle,shop.odd+%60+name");
    trio.loop().settle();
    trio.b().run("DELETE FROM shop.ran");
    trio.b().kill();
    awaitSame(changed, "db-0", "db-2");
  }

  private void make() throws SQLException {
    trio.a().run("CREATE USER owner@'%'");
    trio.a().run(RAN);
    trio.a().run("CREATE EVENT shop.plain " + RUNS);
    trio.a().run("CREATE EVENT shop.idle ON SCHEDULE EVERY 1 DAY DISABLE DO DO 2");
    try (MysqlSession session = trio.a().admin()) {
      session.run("SET sql_mode = 'ANSI_QUOTES,PIPES_AS_CONCAT', time_zone = '+05:30'");
      session.run("SET character_set_client = latin1, collation_connection = latin1_german1_ci");
      session.run(
          "CREATE DEFINER = owner@'%' EVENT shop.`odd `` name` ON SCHEDULE EVERY 2 HOUR"
              + " STARTS '2999-01-01 00:00:00' ON COMPLETION PRESERVE COMMENT 'a note'"
              + " DO DELETE FROM \"shop\".\"orders\" WHERE note = 'x' || 'y'");
    }
  }

  private void awaitKnown(String disabled) {
    await()
        .until(() -> {
          trio.loop().turnOrRetry();
          return trio.loop().memory().facts().getOrDefault("events", "").endsWith(" " + disabled);
        });
  }

  /** Waits until one of {@code sources} is the source, and has these events. */
  private void awaitSame(List<Map<String, String>> events, String... sources) {
    await()
        .untilAsserted(() -> {
          trio.loop().turnOrRetry();
          assertThat(trio.loop().memory().source()).isPresent().get().isIn((Object[]) sources);
          MysqlUnit source = unit(trio.loop().memory().source().orElseThrow());
          assertThat(source.rows(EVENTS)).isEqualTo(events);
          assertRun(source);
        });
  }

  /**
   * A read-only server stops its scheduler when an event is due, and restarts it once it is
   * writable.
   */
  static void assertRun(MysqlUnit source) {
    assertThat(source.rows("SELECT 1 FROM shop.ran WHERE server = @@GLOBAL.server_id")).hasSize(1);
  }

  private MysqlUnit unit(String name) {
    return trio.units().stream()
        .filter(unit -> unit.instance().identity().unit().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the disabled events that the source reports to its successor. */
  private List<String> asked(String uuid) {
    var login =
        new MysqlLogin(
            trio.a().box().address(), trio.a().box().port(), "root", Password.of("root secret"));
    return new PreviousSourceEvents(login, uuid).disabled().map(List::copyOf).orElse(List.of());
  }
}
