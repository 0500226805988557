package io.upm.plugin.postgresql;

import io.upm.plugin.kit.client.LoginFiles;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.ShellRequest;
import java.util.Map;

/** Describes {@code psql}. It uses the Unix socket, which needs no TLS and no allowed network. */
final class PostgresShell {
  private PostgresShell() {}

  static ClientShell of(ShellRequest request) {
    ShellRequest.Login login = request.login();
    // The load doesn't get a user's changes, so a write should fail at once.
    String options =
        RecoveryActions.isInspected(request.instance())
            ? "PGOPTIONS=--default_transaction_read_only=on "
            : "";
    return ClientShell.of(
        // By default, psql continues a script after an error, and exits with 0.
        options + (request.terminal() ? "psql \"$@\"" : "psql --set=ON_ERROR_STOP=1 \"$@\""),
        Map.of(
            "PGHOST", PostgresLayout.of(request.instance()).sockets().toString(),
            "PGPORT", Integer.toString(PostgresEngine.port(request.instance())),
            "PGUSER", login.user(),
            "PGDATABASE", login.database().isEmpty() ? "postgres" : login.database(),
            "PGCLIENTENCODING", "UTF8",
            "PGPASSFILE", request.directory().resolve("pgpass").toString()),
        Map.of("pgpass", LoginFiles.passfile(login.password())));
  }
}
