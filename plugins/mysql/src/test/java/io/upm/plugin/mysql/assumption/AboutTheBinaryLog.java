package io.upm.plugin.mysql.assumption;

import static io.upm.plugin.mysql.assumption.Asked.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.it.MysqlUnit;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Assumptions about binary log files and how they record transactions. */
interface AboutTheBinaryLog extends Asked {
  String COPIED = "3e11fa47-71ca-11e1-9e33-c80aa9429562";
  String ADOPTED = "4e11fa47-71ca-11e1-9e33-c80aa9429562";

  /** Returns the events of the current binary log file. */
  static List<Map<String, String>> events(MysqlUnit server) {
    String file = server.rows("SHOW BINARY LOGS").getLast().get("log_name");
    return server.rows("SHOW BINLOG EVENTS IN '%s'".formatted(file));
  }

  private static String previous(MysqlUnit server) {
    return events(server).stream()
        .filter(event -> "Previous_gtids".equals(event.get("event_type")))
        .map(event -> event.getOrDefault("info", ""))
        .findFirst()
        .orElseThrow();
  }

  /**
   * {@code ServerLogs} reads both Previous_gtids and gtid_purged. See MYSQL_BIN_LOG::open_binlog in
   * binlog.cc.
   */
  @Test
  default void previousGtidsNameOnlyWhatTheServerLoggedItself() {
    MysqlUnit replica = pair().replica();
    pair().catchUp();
    replica.run("SET GLOBAL gtid_purged = '+%s:1-5'".formatted(COPIED));
    replica.run("FLUSH NO_WRITE_TO_BINLOG BINARY LOGS");

    assertThat(previous(replica))
        .contains(server().value("SELECT @@server_uuid"))
        .doesNotContain(COPIED);
    assertThat(replica.value("SELECT @@GLOBAL.gtid_purged")).isEqualTo(COPIED + ":1-5");
  }

  /**
   * {@code MysqlChanges} adopts the GTIDs of other servers this way. Manual, 19.1.3.2, gtid_next.
   */
  @Test
  default void anEmptyTransactionUnderAGivenNameIsLogged() throws SQLException {
    String gtid = ADOPTED + ":77";
    try (MysqlSession session = server().admin()) {
      session.run("SET SESSION gtid_next = ?", gtid);
      session.run("COMMIT");
    }

    assertThat(server().value("SELECT GTID_SUBSET('%s', @@GLOBAL.gtid_executed)".formatted(gtid)))
        .isEqualTo("1");
    assertThat(events(server()))
        .anySatisfy(event ->
            assertThat(event)
                .containsEntry("event_type", "Gtid")
                .containsEntry("info", "SET @@SESSION.GTID_NEXT= '%s'".formatted(gtid)));
  }

  /** {@code GtidSet} and {@code ErrantFlushes} parse tagged GTIDs. Manual, 19.1.3.1. */
  @Test
  default void tagsAreAPartOfTheNameWhereThereAreAny() throws SQLException {
    try (MysqlSession session = server().admin()) {
      boolean known = server().instance().version().atLeast("8.3");
      assertThat(error(session, "SET SESSION gtid_next = 'AUTOMATIC:upm'") == 0).isEqualTo(known);
      if (known) {
        session.run("CREATE TABLE assumed.tagged (n INT PRIMARY KEY)");
        assertThat(GtidSet.parse(server().value("SELECT @@GLOBAL.gtid_executed")).toString())
            .contains(":upm:1");
        assertThat(events(server()))
            .anyMatch(event ->
                event.getOrDefault("event_type", "").startsWith("Gtid")
                    && event.getOrDefault("info", "").contains(":upm:1"));
      }
    }
  }

  /**
   * {@code TimeZones} relies on this, as a replica's time zone tables may differ from its source's.
   * Manual, 15.1.37.
   */
  @Test
  default void truncateIsLoggedAsAStatement() {
    server().run("CREATE TABLE assumed.emptied (n INT PRIMARY KEY)");
    server().run("TRUNCATE TABLE assumed.emptied");

    assertThat(events(server()).getLast())
        .containsEntry("event_type", "Query")
        .extractingByKey("info")
        .asString()
        .contains("TRUNCATE TABLE assumed.emptied");
  }
}
