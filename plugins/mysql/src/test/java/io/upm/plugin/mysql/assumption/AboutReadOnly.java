package io.upm.plugin.mysql.assumption;

import static io.upm.plugin.mysql.assumption.Asked.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Assumptions about a read-only server. */
interface AboutReadOnly extends Asked {
  int READ_ONLY = 1290;

  /**
   * {@code MysqlChanges} makes a server read-only or writable with one statement. Manual, 7.1.8,
   * read_only.
   */
  @Test
  default void eachOfBothVariablesTakesTheOtherAlong() {
    server().run("SET GLOBAL super_read_only = ON");
    assertThat(server().value("SELECT @@GLOBAL.read_only")).isEqualTo("1");

    server().run("SET GLOBAL read_only = OFF");
    assertThat(server().value("SELECT @@GLOBAL.super_read_only")).isEqualTo("0");
  }

  /** {@code MysqlSwitchover} relies on this. Manual, 7.1.8; ha_commit_trans in handler.cc. */
  @Test
  default void whatWasBegunBeforeCantBeCommittedAfterwards() throws SQLException {
    server().run("CREATE TABLE assumed.late (n INT PRIMARY KEY)");
    try (MysqlSession client = server().admin()) {
      client.run("START TRANSACTION");
      client.run("INSERT INTO assumed.late VALUES (1)");
      server().run("SET GLOBAL super_read_only = ON");

      assertThat(error(client, "COMMIT")).isEqualTo(READ_ONLY);
    }
    assertThat(server().rows("SELECT n FROM assumed.late")).isEmpty();
  }

  /**
   * {@code SourceDrain} exists because of this. The behavior was observed; the manual (15.3.8.2)
   * doesn't describe it.
   */
  @Test
  default void xaTransactionsThatArePreparedCanStillBeCommitted() throws SQLException {
    server().run("CREATE TABLE assumed.prepared (n INT PRIMARY KEY)");
    try (MysqlSession client = server().admin()) {
      client.run("XA START 'assumed'");
      client.run("INSERT INTO assumed.prepared VALUES (1)");
      client.run("XA END 'assumed'");
      client.run("XA PREPARE 'assumed'");
      assertThat(
              server()
                  .value(
                      "SELECT trx_mysql_thread_id FROM information_schema.innodb_trx"
                          + " WHERE trx_rows_modified > 0"))
          .as("whose it is")
          .isEqualTo("0");
      server().run("SET GLOBAL super_read_only = ON");
      String before = server().value("SELECT @@GLOBAL.gtid_executed");

      assertThat(error(client, "XA COMMIT 'assumed'")).isZero();
      assertThat(server().value("SELECT @@GLOBAL.gtid_executed")).isNotEqualTo(before);
    }
    assertThat(server().rows("SELECT n FROM assumed.prepared")).hasSize(1);
  }

  /** {@code ErrantFlushes} finds these statements in the binary log. Manual, 15.7.8.3. */
  @Test
  default void flushIsDoneAndLoggedUnlessItIsLocal() {
    server().run("SET GLOBAL super_read_only = ON");
    String before = server().value("SELECT @@GLOBAL.gtid_executed");

    server().run("FLUSH NO_WRITE_TO_BINLOG PRIVILEGES");
    assertThat(server().value("SELECT @@GLOBAL.gtid_executed")).isEqualTo(before);

    server().run("/* a tool */ FLUSH PRIVILEGES");
    assertThat(server().value("SELECT @@GLOBAL.gtid_executed")).isNotEqualTo(before);
    assertThat(AboutTheBinaryLog.events(server()).getLast())
        .containsEntry("event_type", "Query")
        .extractingByKey("info")
        .asString()
        .endsWith("FLUSH PRIVILEGES");
  }
}
