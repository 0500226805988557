package io.upm.plugin.redis.config;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The parameter {@code peer_tls}, with which servers and Sentinels reach each other only over TLS.
 * Clients may still use the plain port.
 */
public final class PeerTls {
  public static final String PARAMETER = "peer_tls";

  private PeerTls() {}

  /** Without the parameter, the topology of the mode replication chooses TLS for each replica. */
  static boolean isRequested(String mode, Map<String, String> parameters) {
    return RequiredTls.isOn(parameters, PARAMETER)
        ? RedisEngine.replicates(mode) || RedisEngine.isCluster(mode)
        : RequiredTls.isRequested(parameters) && isAllOrNothing(mode);
  }

  /**
   * Whether the mode's peers connect to each other by themselves. Sentinels and the cluster bus use
   * TLS either for all their connections or for none.
   */
  public static boolean isAllOrNothing(String mode) {
    return RedisEngine.hasSentinels(mode) || RedisEngine.isCluster(mode);
  }

  /** Whether the active configuration leaves peers and UPM no other way than TLS. */
  public static boolean isActive(Instance instance) {
    return isIn(instance.layout().config());
  }

  public static boolean isIn(Path configuration) {
    if (Files.notExists(configuration.resolve(RedisDataLayout.FILE))) {
      return false;
    }
    ConfFile file = ConfFile.readFrom(configuration);
    // Only a Sentinel's file has the parameter itself.
    return RequiredTls.isIn(file)
        || file.find("tls-replication").isPresent()
        || file.find(PARAMETER).filter("yes"::equals).isPresent();
  }
}
