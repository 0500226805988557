package io.upm.plugin.postgresql.client;

import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.nio.file.Path;

/** Where and as whom to log in. */
public record PostgresLogin(
    String host, int port, String user, Password password, String database, ReportedCas cas) {
  /** The database that every server has. */
  public static final String MAINTENANCE = "postgres";

  public static final String LOOPBACK = "127.0.0.1";

  public PostgresLogin(String host, int port, String user, Password password, String database) {
    this(host, port, user, password, database, ReportedCas.NONE);
  }

  public PostgresLogin(String host, int port, String user, Password password) {
    this(host, port, user, password, MAINTENANCE);
  }

  /** Returns the superuser's login at the local server. */
  public static PostgresLogin administrator(Instance instance, Accounts accounts) {
    String user = instance.user(PostgresEngine.ADMIN);
    return local(instance, user, password(accounts, user));
  }

  public static PostgresLogin local(Instance instance, String user, Password password) {
    return new PostgresLogin(LOOPBACK, PostgresEngine.port(instance), user, password);
  }

  /**
   * Returns a required password.
   *
   * @throws PluginException of kind USER if it is missing
   */
  public static Password password(Accounts accounts, String user) {
    return accounts
        .password(user)
        .orElseThrow(() ->
            PluginException.user(
                "the Secret has no key \"%s\" with that user's password".formatted(user)));
  }

  /** Returns the same login for another database. */
  public PostgresLogin withDatabase(String other) {
    return new PostgresLogin(host, port, user, password, other, cas);
  }

  /** Returns the same login at another unit of the instance's set. */
  public PostgresLogin atPeer(Peer peer, Instance instance) {
    return new PostgresLogin(
        peer.host(), port, user, password, database, PeerVerification.peerCas(instance));
  }

  /** Returns the same login, whose sessions verify the server with these CAs. */
  public PostgresLogin verifiedWith(ReportedCas reported) {
    return new PostgresLogin(host, port, user, password, database, reported);
  }

  /** Returns a connection string for libpq, which reads the password from that file. */
  public String conninfo(Path passfile) {
    return "host=%s port=%s user=%s dbname=%s passfile=%s"
        .formatted(
            Quoted.connection(host),
            Integer.toString(port),
            Quoted.connection(user),
            Quoted.connection(database),
            Quoted.connection(passfile.toString()));
  }
}
