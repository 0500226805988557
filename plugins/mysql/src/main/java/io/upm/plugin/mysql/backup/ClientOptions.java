package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.OptionFiles;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Builds the option file with which client programs log in as the administrator. It keeps the
 * password off the command line.
 */
public final class ClientOptions {
  private ClientOptions() {}

  /** Returns the file's content. */
  public static byte[] of(ActionContext context) {
    return of(context, MysqlDataLayout.of(context.instance()).socket());
  }

  /** Returns the file's content for the server at this socket. */
  static byte[] of(ActionContext context, Path socket) {
    Instance instance = context.instance();
    MysqlLogin login = MysqlLogin.administrator(instance, context.accounts());
    return """
    [client]
    socket=%s
    user=%s
    password=%s
    """
        .formatted(
            OptionFiles.quoted(socket.toString()),
            OptionFiles.quoted(login.user()),
            OptionFiles.quoted(login.password().reveal()))
        .getBytes(StandardCharsets.UTF_8);
  }
}
