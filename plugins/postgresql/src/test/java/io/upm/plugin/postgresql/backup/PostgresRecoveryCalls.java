package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.recovery.RecoveryEngine;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.capability.ExportedDump;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.RecoveryParameters;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Calls the actions of one recovery, as the runtime does. */
final class PostgresRecoveryCalls {
  static final Map<String, String> TEMPORARY = Map.of(RecoveryActions.TEMPORARY_SERVER, "true");

  private final String id = UUID.randomUUID().toString().substring(0, 8);
  private final ObjectStoreFixture bench;
  private final PostgresUnit primary;
  private final String database;
  private final @Nullable String table;
  private List<String> tables = List.of();
  private List<String> schemas = List.of();
  private ExportedDump dump = new ExportedDump("", "", 0);

  PostgresRecoveryCalls(
      ObjectStoreFixture bench, PostgresUnit primary, String database, @Nullable String table) {
    this.bench = bench;
    this.primary = primary;
    this.database = database;
    this.table = table;
  }

  PostgresRecoveryCalls withTables(List<String> names) {
    tables = names;
    return this;
  }

  PostgresRecoveryCalls withSchemas(List<String> names) {
    schemas = names;
    return this;
  }

  String stagingName() {
    return RecoveryEngine.STAGING_PREFIX + id;
  }

  PostgresRecoveryCalls exportFrom(PostgresUnit temporary) {
    Map<String, String> result = call(RecoveryActions.EXPORT, temporary);
    dump =
        RecoveryCodec.decodeDump(result)
            .orElseThrow(() -> new AssertionError(result + temporary.log()));
    return this;
  }

  RecoveredData load() {
    Map<String, String> result = call(RecoveryActions.LOAD, primary);
    assertThat(RecoveryCodec.decodeRefusal(result)).isEmpty();
    return RecoveryCodec.decodeRecovered(result);
  }

  RecoveredData loadAndDiscard() {
    try {
      return load();
    } finally {
      discard();
    }
  }

  String refusalOfLoad() {
    return RecoveryCodec.decodeRefusal(call(RecoveryActions.LOAD, primary)).orElseThrow();
  }

  void discard() {
    call(RecoveryActions.DISCARD, primary);
    assertThat(
            primary.value(
                """
                SELECT name FROM (SELECT rolname FROM pg_roles UNION SELECT datname FROM pg_database UNION SELECT nspname FROM pg_namespace
                  UNION SELECT description::name FROM pg_shdescription) n(name) WHERE name ~ 'upm_load_|%s'
                """
                    .formatted(stagingName())))
        .isEmpty();
  }

  private Map<String, String> call(String action, PostgresUnit unit) {
    var parameters =
        new RecoveryParameters(
            ObjectStoreFixture.DESTINATION,
            bench.endpoint(unit),
            null,
            null,
            "AES256",
            "pg",
            id,
            database,
            table,
            tables,
            schemas,
            null,
            dump.location(),
            dump.digest(),
            dump.diskBytes(),
            /* until= */ null,
            /* units= */ null);
    return unit.run(action, parameters, bench.context(unit)).values();
  }
}
