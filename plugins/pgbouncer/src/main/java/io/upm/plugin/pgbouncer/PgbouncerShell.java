package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.client.LoginFiles;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.ShellRequest;
import java.util.Map;

/**
 * Describes {@code psql} at the read-write pooler's Unix socket. The administrator gets the admin
 * console, and a declared user gets the database behind the pooler.
 */
final class PgbouncerShell {
  private PgbouncerShell() {}

  static ClientShell of(ShellRequest request) {
    ShellRequest.Login login = request.login();
    String defaultDatabase = login.administrator() ? "pgbouncer" : "postgres";
    return ClientShell.of(
        // By default, psql continues a script after an error, and exits with 0.
        request.terminal() ? "psql \"$@\"" : "psql --set=ON_ERROR_STOP=1 \"$@\"",
        Map.of(
            "PGHOST", request.instance().layout().run().toString(),
            "PGPORT", Integer.toString(Pooler.READ_WRITE.port(request.instance())),
            "PGUSER", login.user(),
            "PGDATABASE", login.database().isEmpty() ? defaultDatabase : login.database(),
            "PGCLIENTENCODING", "UTF8",
            "PGPASSFILE", request.directory().resolve("pgpass").toString()),
        Map.of("pgpass", LoginFiles.passfile(login.password())));
  }
}
