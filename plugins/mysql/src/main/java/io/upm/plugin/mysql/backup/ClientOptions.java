package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import java.nio.charset.StandardCharsets;

/**
 * Builds the option file with which client programs log in as the administrator. It keeps the
 * password off the command line.
 */
public final class ClientOptions {
  private ClientOptions() {}

  /** Returns the file's content. */
  public static byte[] of(ActionContext context) {
    Instance instance = context.instance();
    MysqlLogin login = MysqlLogin.administrator(instance, context.accounts());
    return """
    [client]
    socket="%s"
    user="%s"
    password="%s"
    """
        .formatted(
            escaped(MysqlDataLayout.of(instance).socket().toString()),
            escaped(login.user()),
            escaped(login.password().reveal()))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Escapes a value (manual, 6.2.2.2). After an unescaped quote, # would start a comment. */
  private static String escaped(String value) {
    return value
        .replace("\\", "\\\\")
        .replace("\"", "\\\"")
        .replace("\n", "\\n")
        .replace("\r", "\\r");
  }
}
