package io.upm.plugin.mysql.it;

import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A database whose table {@code rental} has triggers, and foreign keys to a parent, to itself and
 * from a child.
 */
record MysqlRentalsDatabase(MysqlUnit unit) {
  void create() {
    run(
        "DROP DATABASE IF EXISTS rentals",
        "CREATE DATABASE rentals",
        "USE rentals",
        "CREATE USER IF NOT EXISTS clerk",
        "CREATE TABLE customer (id INT PRIMARY KEY)",
        "CREATE TABLE audit (id INT AUTO_INCREMENT PRIMARY KEY, rental INT)",
        """
        CREATE TABLE rental (id INT AUTO_INCREMENT PRIMARY KEY, customer INT, renews INT, note VARCHAR(20), CHECK (note <> ''), FULLTEXT (note),
          FOREIGN KEY (customer) REFERENCES customer (id) ON DELETE CASCADE,
          CONSTRAINT renewal FOREIGN KEY (renews) REFERENCES rental (id) ON DELETE RESTRICT) AUTO_INCREMENT = 50
        """,
        "CREATE TABLE payment (id INT PRIMARY KEY, rental INT, CONSTRAINT paid FOREIGN KEY (rental) REFERENCES rental (id) ON DELETE SET NULL)",
        "CREATE TRIGGER audited AFTER INSERT ON rental FOR EACH ROW INSERT INTO rentals.audit (rental) VALUES (NEW.id)",
        "CREATE FUNCTION total () RETURNS INT READS SQL DATA RETURN (SELECT COUNT(*) FROM rental)",
        "CREATE VIEW listing AS SELECT rentals.id, total() AS n FROM rental rentals JOIN customer ON customer.id = rentals.customer",
        "GRANT SELECT, UPDATE (note) ON rental TO clerk",
        "INSERT INTO customer VALUES (1), (2), (3)",
        "INSERT INTO rental VALUES (1, 1, NULL, 'a'), (2, 2, 1, 'b'), (3, 3, NULL, 'c')",
        "INSERT INTO payment VALUES (1, 2), (2, NULL)");
  }

  void dropRental() {
    run("SET foreign_key_checks = 0", "DROP TABLE rentals.rental");
  }

  /** Runs statements in one session. */
  void run(String... statements) {
    try (MysqlSession session = unit.admin()) {
      for (String statement : statements) {
        session.within(MysqlUnit.PATIENCE);
        session.run(statement);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  boolean has(String tablePattern) {
    return !unit.rows(
            "SELECT 1 FROM information_schema.tables WHERE table_schema = 'rentals' AND table_name LIKE '%s'"
                .formatted(tablePattern))
        .isEmpty();
  }

  List<Map<String, String>> fingerprint() {
    return Stream.of(
            "SHOW TABLES FROM rentals",
            "SHOW CREATE TABLE rentals.rental",
            "SHOW CREATE TABLE rentals.payment",
            "TABLE rentals.rental",
            "TABLE rentals.audit",
            "TABLE rentals.listing ORDER BY id",
            "SHOW GRANTS FOR clerk",
            "SELECT trigger_name, event_object_table, action_statement, definer FROM information_schema.triggers WHERE trigger_schema = 'rentals'")
        .flatMap(query -> unit.rows(query).stream())
        .toList();
  }
}
