package io.upm.plugin.postgresql.backup;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import java.util.HashMap;
import java.util.List;

/** Builds the commands of client programs that log in to the local server as the superuser. */
final class BackupClient {
  private BackupClient() {}

  /**
   * Passes names in environment variables, which take them literally. An argument might be parsed
   * as a connection string.
   */
  static ProcessSpec spec(
      ActionContext context, String program, String database, List<String> arguments) {
    Instance instance = context.instance();
    ProcessSpec spec = PostgresPrograms.of(instance).spec(program, arguments);
    var environment = new HashMap<>(spec.environment());
    environment.put("PGHOST", PostgresLayout.of(instance).sockets().toString());
    environment.put("PGPORT", String.valueOf(PostgresEngine.port(instance)));
    environment.put("PGUSER", instance.user(PostgresEngine.ADMIN));
    environment.put("PGDATABASE", database);
    environment.put("PGPASSFILE", Passfile.write(instance, context.accounts()).toString());
    environment.put(
        "PGOPTIONS",
        "-c statement_timeout=0 -c lock_timeout=0 -c idle_session_timeout=0 -c role=none -c default_transaction_read_only=off");
    return new ProcessSpec(spec.command(), environment, spec.directory());
  }
}
