package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.recovery.RecoveryEngine.Subject;
import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Where a recovery puts its tables.
 *
 * @param copy the name that the table or the database gets, if its own is taken
 */
record RecoveryDestination(Subject subject, Optional<String> copy) {
  /** An empty database doesn't take the name, because a Database object recreates a dropped one. */
  static RecoveryDestination choose(Subject subject, SchemaCatalog catalog) throws SQLException {
    String database = subject.database();
    if (subject.table().isEmpty()) {
      return new RecoveryDestination(
          subject,
          catalog.isAbsentOrEmpty(database)
              ? Optional.empty()
              : Optional.of(
                  CopyNames.firstFree(database, name -> catalog.collation(name).isPresent())));
    }
    if (catalog.collation(database).isEmpty()) {
      throw PluginException.user(
          "Database %s no longer exists. Recover the whole database by omitting --table, or create it first: CREATE DATABASE %s"
              .formatted(database, Sql.quoted(database)));
    }
    String table = subject.table().get().name();
    CopyNames.Lookup exists =
        name -> catalog.has(SchemaCatalog.Namespace.TABLE_OR_VIEW, database, name);
    return new RecoveryDestination(
        subject,
        exists.isTaken(table)
            ? Optional.of(
                CopyNames.firstFree(
                    table,
                    name ->
                        exists.isTaken(name)
                            || catalog.has(
                                SchemaCatalog.Namespace.REFERENCED_TABLE, database, name)))
            : Optional.empty());
  }

  boolean isWholeDatabase() {
    return subject.table().isEmpty();
  }

  boolean isCopy() {
    return copy.isPresent();
  }

  boolean isTableCopy() {
    return isCopy() && !isWholeDatabase();
  }

  String database() {
    return isWholeDatabase() ? copy.orElse(subject.database()) : subject.database();
  }

  String nameOf(ExportedSchema.Table table) {
    return isWholeDatabase() ? table.name() : copy.orElse(table.name());
  }
}
