package io.upm.plugin.postgresql.client;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.Password;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The password file for libpq, which rereads it for each connection. */
public final class Passfile {
  private Passfile() {}

  /**
   * Writes the accounts' passwords to {@link PostgresLayout#passfile}, as each start of the server
   * does.
   */
  public static Path write(Instance instance, Accounts accounts) {
    var passwords = new TreeMap<String, Password>();
    for (Account account : PostgresEngine.DESCRIPTOR.accounts()) {
      String user = instance.user(account);
      accounts.password(user).ifPresent(password -> passwords.put(user, password));
    }
    return write(PostgresLayout.of(instance).passfile(), passwords);
  }

  /** Writes passwords by user, for any host and database. */
  public static synchronized Path write(Path file, Map<String, Password> passwords) {
    List<String> lines =
        passwords.entrySet().stream()
            .map(entry ->
                "*:*:*:" + escaped(entry.getKey()) + ":" + escaped(entry.getValue().reveal()))
            .toList();
    FileWork.run("the password file can't be written", () -> OwnerOnly.write(file, lines));
    return file;
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace(":", "\\:");
  }
}
