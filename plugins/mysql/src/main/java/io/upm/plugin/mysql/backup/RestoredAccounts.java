package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.engine.AccountScript;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.plugin.mysql.provision.UnusablePassword;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.instance.Accounts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/**
 * The last step of a restore: it gives UPM's accounts the unit's passwords, and stops the server.
 *
 * <p>In a clone, all other accounts first get an {@link UnusablePassword}. They keep their
 * privileges and stay valid as definers, and setting a password is all that it takes to use one. A
 * locked account would get its old password back with the unlocking.
 */
final class RestoredAccounts {
  private static final String ISOLATION =
      """
      UPDATE mysql.user SET
        authentication_string = IF(plugin = 'mysql_native_password', '%s', '%s'),
        plugin = IF(plugin IN ('mysql_native_password', 'mysql_no_login'), plugin, 'caching_sha2_password'),
        user_attributes = NULLIF(JSON_REMOVE(user_attributes, '$.additional_password', '$.multi_factor_authentication'), JSON_OBJECT());
      DELETE FROM mysql.password_history;
      UPDATE mysql.servers SET host = 'a-clone-has-no-foreign-servers.invalid', socket = '', username = '', password = '';
      FLUSH PRIVILEGES;
      """
          .formatted(UnusablePassword.NATIVE, UnusablePassword.CACHING_SHA2);

  /** Returns one page of them, or none if the server was built without the engine. */
  private static final String FEDERATED_TABLES =
      "information_schema.tables WHERE engine = 'FEDERATED' AND EXISTS (SELECT 1 FROM information_schema.engines WHERE engine = 'FEDERATED') LIMIT 100";

  private RestoredAccounts() {}

  static void finish(PrivateServer server, Accounts passwords, ActionContext context) {
    var script = new ByteArrayOutputStream();
    if (ClonedServer.isClone(context.instance())) {
      dropFederatedTables(server, context);
      script.writeBytes(ISOLATION.getBytes(StandardCharsets.UTF_8));
    }
    script.writeBytes(new AccountScript(context.instance(), passwords).forRestored());
    server.finish(script.toByteArray());
  }

  /** They have no rows of their own, and their definitions may have another server's password. */
  private static void dropFederatedTables(PrivateServer server, ActionContext context) {
    while (true) {
      String tables =
          server
              .queryStrings("CONCAT(table_schema, CHAR(0), table_name)", FEDERATED_TABLES)
              .stream()
              .map(row -> row.split("\0", 2))
              .map(name -> Sql.quoted(name[0], name[1]))
              .collect(Collectors.joining(", "));
      if (tables.isEmpty()) {
        return;
      }
      server.execute("DROP TABLE %s;\n".formatted(tables), "the FEDERATED tables can't be dropped");
      context.log(
          "The clone lacks these FEDERATED tables, which refer to other servers: " + tables);
    }
  }
}
