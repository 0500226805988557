package io.upm.host.net;

import java.security.Security;

/**
 * Shortens the JVM's DNS cache. A recreated Pod keeps its name but gets a new address. By default,
 * Java would use the old address for 30 seconds, and cache a failed lookup for 10 (<a
 * href="https://docs.oracle.com/en/java/javase/25/docs/api/java.base/java/net/InetAddress.html">InetAddress</a>,
 * "InetAddress Caching"). The cluster's DNS has its own cache.
 */
public final class DnsCache {
  private static final int TTL_SECONDS = 1;

  private DnsCache() {}

  /** Must be called before the first lookup, because Java reads these properties only once. */
  public static void useShortTtl() {
    Security.setProperty("networkaddress.cache.ttl", Integer.toString(TTL_SECONDS));
    Security.setProperty("networkaddress.cache.negative.ttl", Integer.toString(TTL_SECONDS));
  }
}
