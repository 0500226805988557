package io.upm.plugin.redis.activity;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.TargetSession;
import java.time.Duration;

/** Disconnects clients. */
public final class RedisSessionSignals {
  private RedisSessionSignals() {}

  public static boolean terminate(TargetSession target, ActionContext context) {
    try (RedisSession session =
        RedisSession.open(
            RedisLogin.administrator(context.instance(), context.accounts()),
            Duration.ofSeconds(10))) {
      // The types leave out the connections of replication.
      return target.id().matches("[1-9]\\d*")
          && target.startedAt(session.info().get("run_id"))
          && (session.call("CLIENT", "KILL", "ID", target.id(), "TYPE", "normal").equals("1")
              || session.call("CLIENT", "KILL", "ID", target.id(), "TYPE", "pubsub").equals("1"));
    } catch (RedisFailure e) {
      throw e.toRetryable("server");
    }
  }
}
