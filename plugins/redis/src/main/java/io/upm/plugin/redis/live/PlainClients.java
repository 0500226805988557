package io.upm.plugin.redis.live;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.util.List;

/** The connections on the plain port of a running server that is about to require TLS. */
record PlainClients(Instance instance, RedisSession session) {
  /** Sentinels of their own UnitSet can't use TLS, and would consider the server down. */
  void refuseSentinels() throws RedisFailure {
    if (list().stream().anyMatch(client -> client.contains(" name=sentinel-"))) {
      throw PluginException.user(
          "spec.parameters.require_tls can't be turned on, because Sentinels of another UnitSet"
              + " are connected without TLS. Remove them, or use the mode sentinel.");
    }
  }

  /** Redis keeps existing connections when it closes a port. */
  void disconnect() throws RedisFailure {
    for (String client : list()) {
      session.call("CLIENT", "KILL", "ID", client.substring("id=".length(), client.indexOf(' ')));
    }
  }

  private List<String> list() throws RedisFailure {
    String plain = ".* laddr=\\S+:%s .*".formatted(RedisEngine.port(instance));
    return session.call("CLIENT", "LIST").lines().filter(client -> client.matches(plain)).toList();
  }
}
