package io.upm.plugin.redis.client;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.config.PeerTls;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;

/**
 * A server's address and credentials.
 *
 * @param host its DNS name or IP address
 * @param port its client port
 * @param user the user name
 * @param password the user's password
 * @param tls how to reach it if it accepts only TLS
 */
public record RedisLogin(String host, int port, String user, Password password, TlsAccess tls) {
  /** Creates a login without TLS. */
  public RedisLogin(String host, int port, String user, Password password) {
    this(host, port, user, password, TlsAccess.NONE);
  }

  /** A login to the server in the same Pod. */
  public static RedisLogin local(Instance instance, String user, Password password) {
    return new RedisLogin(
        "127.0.0.1",
        RedisEngine.port(instance),
        user,
        password,
        new TlsAccess(RedisEngine.tlsPort(instance), PeerTls.isActive(instance)));
  }

  /**
   * The administrator's login to the server in the same Pod.
   *
   * @throws PluginException of kind USER if the Secret has no password for the administrator
   */
  public static RedisLogin administrator(Instance instance, Accounts accounts) {
    String user = instance.user(RedisEngine.ADMIN);
    return local(instance, user, requirePassword(user, accounts));
  }

  /** Returns the same login for the other units of the set, with verified TLS if they use it. */
  public RedisLogin verifyingPeers(Instance instance) {
    boolean required =
        tls.required()
            || (!PeerTls.isAllOrNothing(instance.mode())
                && CertificateFiles.of(instance).isPresent());
    return new RedisLogin(
        host,
        port,
        user,
        password,
        new TlsAccess(tls.port(), required, PeerVerification.peerCas(instance)));
  }

  /**
   * Like {@link #verifyingPeers}, for peers that use TLS only if this process requires it, as with
   * Sentinels and in a cluster.
   */
  public RedisLogin verifyingTlsPeers(Instance instance) {
    return new RedisLogin(
        host, port, user, password, tls.verifiedWith(PeerVerification.peerCas(instance)));
  }

  /** Returns the same login for another port of the host. */
  public RedisLogin withPort(int other) {
    return at(host, other);
  }

  /**
   * Returns the same login for another process of the set, which has the same TLS settings.
   *
   * @param otherPort a server's plain port or TLS port, or a Sentinel's port
   */
  public RedisLogin at(String otherHost, int otherPort) {
    if (otherPort == port || otherPort == tls.port()) {
      return new RedisLogin(otherHost, port, user, password, tls);
    }
    return new RedisLogin(
        otherHost,
        otherPort,
        user,
        password,
        tls.required() ? TlsAccess.requiredAt(otherPort).verifiedWith(tls.cas()) : TlsAccess.NONE);
  }

  /**
   * Returns a user's password.
   *
   * @throws PluginException of kind USER if the Secret has none
   */
  public static Password requirePassword(String user, Accounts accounts) {
    return accounts
        .password(user)
        .filter(password -> !password.isEmpty())
        .orElseThrow(() ->
            PluginException.user("the Secret has no password for user \"%s\"".formatted(user)));
  }
}
