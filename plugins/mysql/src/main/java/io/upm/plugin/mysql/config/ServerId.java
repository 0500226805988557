package io.upm.plugin.mysql.config;

import io.upm.spi.instance.Instance;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/**
 * The fallback {@code server_id} for a data directory that has none of its own. It must differ
 * between all servers that replicate from one another. It must also never change for a server, or
 * its own transactions would come back to it as another server's.
 *
 * <p>The low ten bits are the ordinal plus one, so ids can't collide within a set. The high 22 bits
 * are a hash of the namespace and the set. Servers of two sets, which may replicate from each other
 * one day, collide with a chance of one in four million.
 */
final class ServerId {
  static final int MAX_UNITS = 1023;

  private ServerId() {}

  static long of(Instance.Identity identity) {
    var hash = new CRC32();
    hash.update((identity.namespace() + "/" + identity.set()).getBytes(StandardCharsets.UTF_8));
    return (hash.getValue() & 0xFFFF_FC00L) | (identity.ordinal() + 1);
  }
}
