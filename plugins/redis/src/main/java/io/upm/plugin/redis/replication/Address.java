package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Member;
import java.util.Locale;

/** The host and port at which replicas connect to a server. */
record Address(String host, int port) {
  /** An address at which nothing listens. A replica of it accepts no writes and receives none. */
  static final Address NOBODY = new Address(RedisEngine.NOBODY_HOST, RedisEngine.NOBODY_PORT);

  Address {
    host = host.toLowerCase(Locale.ROOT);
  }

  /**
   * Whether this is the address at which UPM connects to the server, ignoring the cluster domain in
   * a Pod's DNS name.
   */
  boolean isOwnOf(Member server) {
    String own = server.host().toLowerCase(Locale.ROOT);
    return port == server.port() && inCluster(host).equals(inCluster(own));
  }

  private static String inCluster(String name) {
    return name.replaceFirst("\\.svc(\\..*)?$", "");
  }

  @Override
  public String toString() {
    return host + " port " + port;
  }
}
