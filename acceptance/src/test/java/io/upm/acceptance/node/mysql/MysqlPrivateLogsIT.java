package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.LoggingSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The query logs and the error log reach the Pod's log without their values. */
@Tag("side-by-side")
@Tag("mysql")
class MysqlPrivateLogsIT {
  @Test
  void hidesValuesInAllLogs() {
    try (var set = new LoggingSet("mysql")) {
      set.send(
          """
          SET GLOBAL slow_query_log = ON, GLOBAL general_log = ON, GLOBAL event_scheduler = ON;
          SET long_query_time = 0;
          CREATE DATABASE shop;
          USE shop;
          CREATE TABLE cards (number varchar(50) PRIMARY KEY);
          INSERT INTO cards VALUES ('MARK-value'), ("MARK-quoted");
          SELECT 'it\\'s
          MARK-second-line';
          CREATE EVENT again ON SCHEDULE AT now() DO INSERT INTO cards VALUES ('MARK-value');
          CREATE USER mistyped IDENTIFED BY 'MARK-password';
          SELECT count(*) AS the_last FROM cards;
          """,
          "--force");

      set.awaitPodLog("\"source\":\"slow\",\"message\":\"SELECT count(*) AS the_last FROM cards;");
      set.awaitPodLog("Query\\tSELECT count(*) AS the_last");
      assertThat(set.awaitPodLog("Event Scheduler: "))
          .doesNotContain("MARK")
          .contains(
              "ready for connections",
              "[shop.again] Duplicate entry <redacted>",
              "INSERT INTO cards VALUES (<redacted>",
              "Query_time: ");
      assertThat(set.fullLog("slow")).contains("MARK-second-line");
      assertThat(set.fullLog("engine")).contains("Duplicate entry 'MARK-value'");
    }
  }
}
