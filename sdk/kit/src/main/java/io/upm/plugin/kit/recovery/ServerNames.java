package io.upm.plugin.kit.recovery;

import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.util.List;

/** Reads the names of what can be recovered from a unit's server. */
public interface ServerNames {
  List<String> databases(ActionContext context) throws SQLException;

  /** Whether the engine has schemas within a database. */
  default boolean hasSchemas() {
    return false;
  }

  default List<String> schemas(String database, ActionContext context) throws SQLException {
    return List.of();
  }

  List<TableName> tables(String database, ActionContext context) throws SQLException;

  /** Returns the server's message, without secrets. */
  String describe(SQLException failure);
}
