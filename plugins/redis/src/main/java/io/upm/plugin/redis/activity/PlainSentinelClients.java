package io.upm.plugin.redis.activity;

import io.upm.plugin.kit.activity.AffectedClients.Client;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.ConnectedClient;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.PeerTls;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the clients that {@code peer_tls} may lock out: those of a Sentinel, and those on the
 * server's plain port, which may have got its address from a Sentinel. A cluster keeps serving
 * clients without TLS.
 */
public final class PlainSentinelClients {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private PlainSentinelClients() {}

  public static List<Client> find(ActionContext context) {
    Instance instance = context.instance();
    return RedisEngine.hasSentinels(instance.mode())
        ? find(context, List.of(RedisEngine.port(instance), RedisEngine.sentinelPort(instance)))
        : List.of();
  }

  /** Finds the clients of a Sentinel that is a Unit of its own. */
  public static List<Client> findOnSentinel(ActionContext context) {
    return find(context, List.of(RedisEngine.sentinelPort(context.instance())));
  }

  private static List<Client> find(ActionContext context, List<Integer> ports) {
    Instance instance = context.instance();
    if (PeerTls.isActive(instance)) {
      return List.of();
    }
    RedisLogin login = RedisLogin.administrator(instance, context.accounts());
    var found = new ArrayList<Client>();
    for (int port : ports) {
      try (RedisSession session = RedisSession.open(login.withPort(port), TIMEOUT)) {
        ConnectedClient.list(session).stream()
            .filter(client -> client.localAddress().endsWith(":" + port))
            .filter(client -> !client.isPeer() && !client.host().equals(login.host()))
            .forEach(client -> found.add(new Client(client.user(), client.host())));
      } catch (RedisFailure e) {
        if (e.kind() != RedisFailure.Kind.ABSENT) {
          throw e.toRetryable("server");
        }
      }
    }
    return found;
  }
}
