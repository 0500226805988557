package io.upm.plugin.redis;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Port;
import java.util.Map;

/** Describes how clients connect to Redis. */
final class RedisConnection {
  private RedisConnection() {}

  static ConnectionProfile profile(ConnectionRequest request) {
    boolean tls = request.hasCertificate();
    Port port = tls ? RedisEngine.TLS : RedisEngine.REDIS;
    return new ConnectionProfile(
        "redis",
        request.port(port),
        Map.of(
            ConnectionProfile.URI,
            (tls ? "rediss://" : "redis://") + request.address(port),
            "ssl",
            Boolean.toString(tls)),
        /* requiresLogin= */ true,
        request.isEnabled("require_tls"));
  }
}
