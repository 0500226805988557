package io.upm.plugin.redis.sentinel;

import io.upm.plugin.redis.config.ConfFile;
import io.upm.plugin.redis.config.PeerTls;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;

/**
 * Warns that Sentinels of their own UnitSet use no TLS, until the user accepts that with {@code
 * peer_tls: off}. A Sentinel uses TLS for all its connections or for none, so it would need the CA
 * of the servers' set, and the TLS port behind each address that the RedisReplication announces.
 */
public final class MissingTls {
  static final String FACT = Health.ADVICE + "peerTls";

  private MissingTls() {}

  /** Adds the warning to the health of a Sentinel that monitors a source. */
  public static Health advise(Instance instance, Health health) {
    if (ConfFile.readFrom(instance.layout().config()).find(PeerTls.PARAMETER).isPresent()) {
      return health;
    }
    return health.withFact(
        FACT,
        ("Sentinels of their own UnitSet can't use TLS, so their logins and their servers' replication"
                + " are unencrypted. Move the data to a Redis UnitSet in the mode sentinel, or"
                + " accept the risk with peer_tls: \"off\" in spec.parameters of UnitSet %s.")
            .formatted(instance.identity().set()));
  }
}
