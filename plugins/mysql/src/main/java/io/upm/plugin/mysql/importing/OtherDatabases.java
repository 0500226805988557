package io.upm.plugin.mysql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.importing.OmittedData;
import io.upm.spi.capability.ImportParameters;
import java.sql.SQLException;
import java.util.List;

/**
 * Finds what an import of the whole server would miss: databases that its user can't see, and those
 * that were created after its start.
 */
final class OtherDatabases {
  private static final String KIND = "other-databases";

  private OtherDatabases() {}

  /** Returns nothing if the user has named the databases. */
  static List<OmittedData> find(
      ImportParameters parameters, SqlSession source, ImportedDatabases imported)
      throws SQLException {
    if (!MysqlImportCheck.namedDatabases(parameters).isEmpty()) {
      return List.of();
    }
    if (!new SourceGrants(ImportedDatabases.column(source, "SHOW GRANTS")).seesAllDatabases()) {
      return List.of(
          new OmittedData(
              KIND,
              "any databases that user %s can't see".formatted(parameters.user()),
              "Grant it SHOW DATABASES ON *.*, or name the databases in the source's address."));
    }
    List<String> others =
        MysqlImportCheck.userDatabases(source).stream()
            .filter(name -> !imported.names().contains(name))
            .toList();
    return others.isEmpty()
        ? List.of()
        : List.of(
            new OmittedData(
                KIND,
                "the databases that the source has got since the start: "
                    + ImportFindings.list(others),
                "To keep them, abort the import and start it again."));
  }
}
