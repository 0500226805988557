package io.upm.plugin.mysql.assumption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.binlog.UnreplicatedTail;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlSession;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Assumptions about how the binary log records changes that crash recovery rolls back if they are
 * truncated from the log. {@code UnreplicatedTail} relies on them, and {@code CutLogIT} tests the
 * rollback on real servers.
 */
interface AboutWhatIsForgotten extends Asked {
  /** See {@code Q_DDL_LOGGED_WITH_XID} in MySQL's class {@code Query_event}. */
  @Test
  default void whatInnodbDoesAloneIsKnownByItsTransaction() throws SQLException, IOException {
    UnreplicatedTail tail =
        tail(
            "CREATE TABLE assumed.own (n INT PRIMARY KEY, what TEXT)",
            "BEGIN",
            "INSERT INTO assumed.own VALUES (1, 'one')",
            "SAVEPOINT here",
            "UPDATE assumed.own SET what = 'two'",
            "COMMIT",
            "SET SESSION binlog_transaction_compression = ON",
            "INSERT INTO assumed.own VALUES (2, REPEAT('long', 9999))",
            "ALTER TABLE assumed.own ADD COLUMN more INT",
            "TRUNCATE TABLE assumed.own",
            "CREATE VIEW assumed.seen AS SELECT n FROM assumed.own",
            "CREATE USER forgotten",
            "GRANT SELECT ON assumed.* TO forgotten",
            "DROP USER forgotten",
            "DROP VIEW assumed.seen",
            "DROP TABLE assumed.own",
            "/* for\nshops */ CREATE DATABASE forgotten",
            "DROP DATABASE forgotten");

    assertThat(tail.transactions().count()).isEqualTo(13);
    assertThat(tail.databases()).containsExactly("forgotten");
  }

  /** Covers other storage engines, and statements that would need closer analysis. */
  @Test
  default void allElseIsRefused() throws SQLException {
    try (MysqlSession session = server().admin()) {
      session.run("CREATE DATABASE other");
      session.run("CREATE TABLE other.own (n INT PRIMARY KEY)");
      for (String statement :
          List.of(
              "CREATE TABLE other.theirs (n INT) ENGINE=MyISAM",
              "INSERT INTO other.theirs VALUES (1)",
              "TRUNCATE TABLE other.theirs",
              "ALTER TABLE other.theirs ENGINE=InnoDB",
              "CREATE TABLE other.more (n INT) ENGINE=MyISAM",
              "DROP TABLE other.more",
              "CREATE TABLE other.last (n INT) ENGINE=MyISAM",
              "XA START 'x'; INSERT INTO other.own VALUES (1); XA END 'x'; XA PREPARE 'x'",
              "XA COMMIT 'x'",
              "SET SESSION binlog_format = STATEMENT; INSERT INTO other.own VALUES (2)",
              "CREATE DATABASE `odd-name`",
              "ALTER TABLE other.own DISCARD TABLESPACE",
              "DROP DATABASE other")) {
        assertThatThrownBy(() -> tail(statement.split("; ", -1)))
            .as(statement)
            .isInstanceOf(IOException.class)
            .hasMessageStartingWith("it holds ");
      }
      session.run("DROP DATABASE `odd-name`");
    }
  }

  private UnreplicatedTail tail(String... statements) throws SQLException, IOException {
    try (MysqlSession session = server().admin()) {
      // Other tests may have written to the current file.
      session.run("FLUSH NO_WRITE_TO_BINLOG BINARY LOGS");
      GtidSet known = session.executed();
      for (String statement : statements) {
        session.run(statement);
      }
      String last = session.rows("SHOW BINARY LOGS").getLast().getOrDefault("log_name", "");
      Path file = MysqlDataLayout.of(server().instance()).binaryLogs().resolve(last);
      try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
        return UnreplicatedTail.of(in, known).orElseThrow();
      }
    }
  }
}
