package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.ImportScenario;
import io.upm.acceptance.node.support.PostgresLedger;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Imports from a PostgreSQL server without TLS. */
@Tag("postgresql")
class PostgresImportCommandIT extends ImportScenario {
  PostgresImportCommandIT() {
    super("postgresql", PostgresLedger.PORT);
  }

  @Override
  public String sourceScript() {
    return """
    export PGDATA=/source/data
    initdb --no-sync --username admin
    echo 'host all mover all scram-sha-256' >> "$PGDATA/pg_hba.conf"
    # Single-user mode would give the table an OID below 16384, whose changes are never published.
    pg_ctl start -o "-c listen_addresses= -k /source"
    psql -h /source -U admin -v ON_ERROR_STOP=1 postgres <<SQL
    CREATE ROLE shop;
    CREATE ROLE mover LOGIN REPLICATION IN ROLE shop PASSWORD '%s';
    CREATE DATABASE shop OWNER shop;
    SQL
    psql -h /source -U admin -v ON_ERROR_STOP=1 shop <<SQL
    CREATE TABLE numbered (serial_number bigserial PRIMARY KEY, id bigint);
    ALTER TABLE numbered OWNER TO shop;
    SQL
    pg_ctl stop
    exec postgres -c listen_addresses=0.0.0.0 -c wal_level=logical -k /source
    """
        .formatted(PASSWORD);
  }

  @Override
  public List<String> importOptions() {
    return List.of("--tls", "disable");
  }
}
