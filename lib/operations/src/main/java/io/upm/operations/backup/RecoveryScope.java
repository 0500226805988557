package io.upm.operations.backup;

import io.upm.api.RecoverySpec;
import java.util.ArrayList;
import java.util.List;

/** What a recovery brings back. Without schemas and tables, that is the whole database. */
public record RecoveryScope(String database, List<String> schemas, List<String> tables) {
  public RecoveryScope {
    schemas = schemas.stream().distinct().toList();
    tables = tables.stream().distinct().toList();
  }

  public static RecoveryScope ofDatabase(String database) {
    return new RecoveryScope(database, List.of(), List.of());
  }

  public boolean coversDatabase() {
    return schemas.isEmpty() && tables.isEmpty();
  }

  /** Whether a Recovery can name all of it. */
  public boolean fitsSpec() {
    return Math.max(schemas.size(), tables.size()) <= RecoverySpec.MAX_NAMES;
  }

  /** Returns the options of {@code upm recover} that select it, without quotes. */
  public List<String> asOptions() {
    var options = new ArrayList<>(List.of("--database", database));
    schemas.forEach(schema -> options.addAll(List.of("--schema", schema)));
    tables.forEach(table -> options.addAll(List.of("--table", table)));
    return options;
  }
}
