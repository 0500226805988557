package io.upm.plugin.proxysql;

import io.upm.plugin.kit.client.LoginFiles;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.ShellRequest;
import java.util.Map;

/**
 * Describes the image's MySQL or MariaDB client. The administrator gets the admin interface, and a
 * declared user gets the database behind the proxy.
 */
final class ProxysqlShell {
  private static final String SCRIPT =
      """
      client=$(command -v mariadb) || client=mysql
      "$client" --defaults-file="$HOME/client.cnf" "$@"
      """;

  /**
   * MariaDB's client uses TLS only on request, and MySQL's doesn't know those options. A connection
   * that stays in the Pod needs no verified certificate.
   */
  private static final String OPTIONS =
      """
      [client]
      host=127.0.0.1
      port=%d
      user=%s
      password=%s
      default-character-set=utf8mb4
      loose-ssl
      loose-ssl-verify-server-cert=0
      """;

  private ProxysqlShell() {}

  static ClientShell of(ShellRequest request) {
    ShellRequest.Login login = request.login();
    String options =
        OPTIONS.formatted(
            ProxysqlEngine.port(
                request.instance(),
                login.administrator() ? ProxysqlEngine.ADMIN_PORT : ProxysqlEngine.CLIENT_PORT),
            LoginFiles.quote(login.user()),
            LoginFiles.quote(login.password().reveal()));
    String database =
        login.database().isEmpty() ? "" : "database=" + LoginFiles.quote(login.database()) + "\n";
    return ClientShell.of(SCRIPT, Map.of(), Map.of("client.cnf", options + database));
  }
}
