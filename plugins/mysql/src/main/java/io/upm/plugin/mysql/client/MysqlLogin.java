package io.upm.plugin.mysql.client;

import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.client.FirstPassword;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.sql.SQLException;

/**
 * The address and the credentials for a login.
 *
 * @param host the host name or address
 * @param port the port of the classic protocol
 * @param user the user name
 * @param password the password
 * @param cas the CAs with which the server is verified
 */
public record MysqlLogin(String host, int port, String user, Password password, ReportedCas cas) {
  /** Tries the current and then the previous passwords. */
  public static final FirstPassword<SQLException> PASSWORD_FALLBACK =
      new FirstPassword<>(SQLException.class, MysqlFailure::isAccessDenied);

  /** Creates a login that accepts any certificate. */
  public MysqlLogin(String host, int port, String user, Password password) {
    this(host, port, user, password, ReportedCas.NONE);
  }

  /** Returns an account's login to the local server. */
  public static MysqlLogin local(Instance instance, Account account, Accounts accounts) {
    String user = instance.user(account);
    return local(instance, user, password(user, accounts));
  }

  /** Returns a login to the local server. */
  public static MysqlLogin local(Instance instance, String user, Password password) {
    return new MysqlLogin(
        "127.0.0.1", MysqlEngine.port(instance, MysqlEngine.MYSQL), user, password);
  }

  /**
   * Returns the administrator's login to the local server.
   *
   * @throws PluginException of kind USER if the Secret lacks the password
   */
  public static MysqlLogin administrator(Instance instance, Accounts accounts) {
    return local(instance, MysqlEngine.ADMIN, accounts);
  }

  /**
   * Returns a login to another unit of the same set.
   *
   * @throws PluginException of kind USER if the Secret lacks the password
   */
  public static MysqlLogin at(Peer peer, Account account, Instance instance, Accounts accounts) {
    String user = instance.user(account);
    return new MysqlLogin(
        peer.host(),
        MysqlEngine.port(instance, MysqlEngine.MYSQL),
        user,
        password(user, accounts),
        PeerVerification.peerCas(instance));
  }

  private static Password password(String user, Accounts accounts) {
    return accounts
        .password(user)
        .orElseThrow(
            () -> PluginException.user("the Secret has no password for \"%s\"".formatted(user)));
  }

  /**
   * Uses TLS whenever possible, even locally, because {@code require_secure_transport} applies to
   * all TCP connections.
   */
  String sslMode() {
    return "PREFERRED";
  }
}
