package io.upm.plugin.mysql.importing;

import io.upm.plugin.kit.client.SqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The import's state, in a database of its own on the target. Each phase is recorded before its
 * first change.
 *
 * @param sourceUuid the source's {@code server_uuid}; log positions mean nothing on another server
 */
record MysqlImportRecord(Phase phase, ImportedDatabases databases, String sourceUuid) {

  /** The phases of an import. */
  enum Phase {
    LOADING,
    FOLLOWING,
    /** The source may be read-only, and the target is still closed. */
    FENCING,
    /** Clients may have written to the target. */
    CUT_OVER
  }

  static void create(SqlSession target, String name, ImportedDatabases databases, String sourceUuid)
      throws SQLException {
    target.run("CREATE DATABASE IF NOT EXISTS " + name);
    target.run(
        "CREATE TABLE IF NOT EXISTS %s.state (source_uuid VARCHAR(36) PRIMARY KEY, phase TEXT, names MEDIUMTEXT) ENGINE = InnoDB"
            .formatted(name));
    target.run(
        "INSERT INTO %s.state VALUES (?, ?, ?)".formatted(name),
        sourceUuid,
        Phase.LOADING.name(),
        String.join(",", databases.names()));
  }

  static void enter(SqlSession target, String name, Phase phase) throws SQLException {
    target.run("UPDATE %s.state SET phase = ?".formatted(name), phase.name());
  }

  static Optional<MysqlImportRecord> find(SqlSession target, String name) throws SQLException {
    if (target
        .rows("SELECT 1 FROM information_schema.tables WHERE table_schema = ?", name)
        .isEmpty()) {
      return Optional.empty();
    }
    return target
        .row("SELECT * FROM %s.state".formatted(name))
        .map(row ->
            new MysqlImportRecord(
                Phase.valueOf(row.getOrDefault("phase", "")),
                new ImportedDatabases(List.of(row.getOrDefault("names", "").split(",", -1))),
                row.getOrDefault("source_uuid", "")));
  }

  static void drop(SqlSession target, String name) throws SQLException {
    target.run("DROP DATABASE IF EXISTS " + name);
  }
}
