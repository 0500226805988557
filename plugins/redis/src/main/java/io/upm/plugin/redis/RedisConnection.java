package io.upm.plugin.redis;

import io.upm.plugin.redis.config.PeerTls;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Port;
import java.util.HashMap;
import java.util.Map;

/** Describes how clients connect to Redis and to its Sentinels. */
final class RedisConnection {
  private RedisConnection() {}

  static ConnectionProfile profile(ConnectionRequest request) {
    boolean required = request.isEnabled("require_tls");
    boolean cluster = RedisEngine.isCluster(request.mode());
    // Redis Cluster 7.0 redirects a TLS client to the plain port, unless its bus uses TLS.
    boolean tls =
        required
            || (request.hasCertificate() && (!cluster || request.isEnabled(PeerTls.PARAMETER)));
    Port port = tls ? RedisEngine.TLS : RedisEngine.REDIS;
    var entries = new HashMap<String, String>();
    entries.put(ConnectionProfile.URI, (tls ? "rediss://" : "redis://") + request.address(port));
    entries.put("ssl", Boolean.toString(tls));
    if (cluster) {
      entries.put("cluster.nodes", request.address(port));
    }
    return new ConnectionProfile(
        "redis", request.port(port), entries, /* requiresLogin= */ true, required);
  }

  /** A Sentinel has one port, which accepts either only TLS or none. */
  static ConnectionProfile sentinelProfile(ConnectionRequest request) {
    String address = request.address(RedisEngine.SENTINEL);
    boolean tls = request.isEnabled(PeerTls.PARAMETER);
    return new ConnectionProfile(
        "redis",
        request.port(RedisEngine.SENTINEL),
        Map.of(
            ConnectionProfile.URI,
            (tls ? "rediss://" : "redis://") + address,
            "sentinel.nodes",
            address,
            "ssl",
            Boolean.toString(tls)),
        /* requiresLogin= */ true,
        /* requiresTls= */ tls);
  }
}
