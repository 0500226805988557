package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Member;
import java.util.Locale;

/** The host and port at which replicas connect to a server. */
public record Address(String host, int port) {
  /** An address at which nothing listens. A replica of it accepts no writes and receives none. */
  public static final Address NO_SOURCE =
      new Address(RedisEngine.NO_SOURCE_HOST, RedisEngine.NO_SOURCE_PORT);

  public Address {
    host = host.toLowerCase(Locale.ROOT);
  }

  /**
   * Whether this is that port of the host at which UPM connects to the server, ignoring the cluster
   * domain in a Pod's DNS name.
   */
  boolean isEndpointOf(Member server, int serverPort) {
    String endpointHost = server.host().toLowerCase(Locale.ROOT);
    return port == serverPort
        && withoutClusterDomain(host).equals(withoutClusterDomain(endpointHost));
  }

  private static String withoutClusterDomain(String name) {
    return name.replaceFirst("\\.svc(\\..*)?$", "");
  }

  @Override
  public String toString() {
    return host + " port " + port;
  }
}
