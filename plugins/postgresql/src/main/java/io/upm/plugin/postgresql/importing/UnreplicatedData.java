package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.importing.OmittedData;
import io.upm.plugin.postgresql.client.PostgresFailure;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the data of the source that neither the schema dump nor logical replication carries. */
public record UnreplicatedData(SqlSession source) {
  private static final String USE_DUMP = "A dump keeps them, but needs the writers stopped.";

  /** An extension's condition selects the rows that users have added, as for pg_dump. */
  private static final String EXTENSION_TABLES =
      """
      SELECT c.oid::regclass::text AS name, condition, rolsuper AS is_trusted
      FROM pg_extension, unnest(extconfig, extcondition) config(id, condition)
        JOIN pg_class c ON c.oid = id JOIN pg_roles r ON r.oid = relowner
      WHERE relkind = 'p' OR relkind = 'r' AND pg_relation_size(c.oid) > 0 ORDER BY 1
      """;

  /** An extension's script labels its own objects again on the target. */
  private static final String LABEL_PROVIDERS =
      """
      SELECT DISTINCT provider FROM pg_seclabel
      WHERE NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = (classoid, objoid, 'e')) ORDER BY 1
      """;

  /** Call it outside of a transaction. */
  public List<OmittedData> find() throws SQLException {
    var found = new ArrayList<OmittedData>();
    String largeObjects = source.value("SELECT count(*) FROM pg_largeobject_metadata");
    if (!largeObjects.equals("0")) {
      found.add(
          new OmittedData(
              "large-objects",
              "the source's large objects (%s)".formatted(largeObjects),
              USE_DUMP));
    }
    List<String> unlogged =
        ImportCatalog.relations(
            source, "relkind = 'r' AND relpersistence = 'u' AND pg_relation_size(c.oid) > 0");
    if (!unlogged.isEmpty()) {
      found.add(
          new OmittedData(
              "unlogged-rows",
              "the rows of the unlogged tables " + ImportFindings.list(unlogged),
              "To keep them, run ALTER TABLE … SET LOGGED before the import starts."));
    }
    List<String> ofExtensions = extensionTablesWithRows();
    if (!ofExtensions.isEmpty()) {
      found.add(
          new OmittedData(
              "extension-rows",
              "the rows that users have added to the extensions' tables "
                  + ImportFindings.list(ofExtensions),
              USE_DUMP));
    }
    List<String> providers = ImportCatalog.column(source, LABEL_PROVIDERS);
    if (!providers.isEmpty()) {
      found.add(
          new OmittedData(
              "security-labels",
              "the security labels of " + ImportFindings.list(providers),
              USE_DUMP));
    }
    return found;
  }

  private List<String> extensionTablesWithRows() throws SQLException {
    var tables = new ArrayList<String>();
    for (Map<String, String> table : source.rows(EXTENSION_TABLES)) {
      if (mayHaveRows(table)) {
        tables.add(table.getOrDefault("name", ""));
      }
    }
    return tables;
  }

  /** A query could run the code of an ordinary owner, so such a table counts by its size alone. */
  private boolean mayHaveRows(Map<String, String> table) throws SQLException {
    try {
      return !"t".equals(table.get("is_trusted"))
          || ImportCatalog.isTrue(
              source,
              "EXISTS (SELECT FROM %s %s\n)".formatted(table.get("name"), table.get("condition")));
    } catch (SQLException e) {
      if (!PostgresFailure.isServerError(e)) {
        throw e;
      }
      return true;
    }
  }
}
