package io.upm.plugin.redis;

import io.upm.plugin.redis.config.PeerTls;
import io.upm.plugin.redis.config.RequiredTls;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;

/** The defaults that depend on a set's age. */
final class RedisRevisedDefaults {
  static final String PEER_TLS = "PeerTls";

  private RedisRevisedDefaults() {}

  static List<RevisedDefault> all() {
    return List.of(
        new RevisedDefault(
                PEER_TLS,
                "Replicas, Sentinels, the cluster bus and UPM use TLS, and so must clients that ask"
                    + " Sentinels.",
                Map.of(PeerTls.PARAMETER, "ON"))
            .preventing(
                "Passwords and data travel between its units"
                    + " unencrypted, and any server that reaches the bus can join a cluster.")
            .inModes(RedisEngine.SENTINEL_MODE, RedisEngine.CLUSTER_MODE)
            .withCertificate()
            .impliedBy(Map.of(RequiredTls.PARAMETER, "ON"))
            .afterStopAndStart());
  }

  static List<RevisedDefault> ofSentinels() {
    return List.of(
        new RevisedDefault(
                PEER_TLS,
                "The Sentinels, their servers' replication and UPM use TLS, and so must clients"
                    + " that ask the Sentinels. A server with announcePort needs announceTlsPort.",
                Map.of(PeerTls.PARAMETER, "ON"))
            .preventing("Passwords and the servers' data cross the network unencrypted.")
            .withCertificate()
            .afterStopAndStart());
  }
}
