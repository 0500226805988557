package io.upm.plugin.mysql;

import io.upm.plugin.kit.client.LoginFiles;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.ShellRequest;
import java.util.Map;

/** Describes {@code mysql}. It uses the Unix socket, which counts as a secure transport. */
final class MysqlShell {
  private static final String OPTIONS =
      """
      [client]
      socket=%s
      user=%s
      password=%s
      default-character-set=utf8mb4
      """;

  private MysqlShell() {}

  static ClientShell of(ShellRequest request) {
    ShellRequest.Login login = request.login();
    String options =
        OPTIONS.formatted(
            LoginFiles.quote(MysqlDataLayout.of(request.instance()).socket().toString()),
            LoginFiles.quote(login.user()),
            LoginFiles.quote(login.password().reveal()));
    String database =
        login.database().isEmpty() ? "" : "database=" + LoginFiles.quote(login.database()) + "\n";
    // The load doesn't get a user's changes, so a write should fail at once.
    String readOnly =
        RecoveryActions.isInspected(request.instance())
            ? "[mysql]\ninit-command=\"SET SESSION TRANSACTION READ ONLY\"\n"
            : "";
    return ClientShell.of(
        "mysql --defaults-file=\"$HOME/client.cnf\" \"$@\"",
        Map.of(),
        Map.of("client.cnf", options + database + readOnly));
  }
}
