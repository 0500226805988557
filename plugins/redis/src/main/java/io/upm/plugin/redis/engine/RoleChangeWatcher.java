package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Detects at once that Sentinels have changed the local server's role. They disconnect its clients
 * when they do, including this idle connection. Only one thread may wait at a time.
 */
final class RoleChangeWatcher implements AutoCloseable {
  private final Accounts accounts;
  private volatile @Nullable RedisSession idle;

  RoleChangeWatcher(Accounts accounts) {
    this.accounts = accounts;
  }

  /** Returns whether the connection was closed within the timeout. */
  boolean await(Instance instance, Duration timeout) {
    try {
      RedisSession session = idle;
      if (session == null) {
        session = RedisSession.open(RedisLogin.administrator(instance, accounts), timeout);
        idle = session;
      }
      boolean disconnected = session.awaitDisconnect(timeout);
      if (disconnected) {
        close();
      }
      return disconnected;
    } catch (RedisFailure e) {
      // The next probe reports the problem.
      return false;
    }
  }

  @Override
  public void close() {
    RedisSession session = idle;
    idle = null;
    if (session != null) {
      session.close();
    }
  }
}
