package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.client.ConnectedClient;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Performs a manual failover before a cluster master is stopped. Its most advanced replica catches
 * up and takes over, so no acknowledged write is lost and clients wait only for milliseconds. If
 * that fails, the master is stopped anyway.
 */
final class RedisShutdown {
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

  /** Redis aborts a manual failover after this time. */
  private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private static final Pattern REPLICA =
      Pattern.compile("ip=([^,]*),port=(\\d+),state=online,offset=(\\d+),.*");

  private RedisShutdown() {}

  /**
   * Fails over to a replica, if this server is a master that has one.
   *
   * @param timeout the longest time to wait
   */
  static void handOver(Instance instance, Accounts accounts, Duration timeout) {
    try (RedisSession local =
        RedisSession.open(RedisLogin.administrator(instance, accounts), REPLY_TIMEOUT)) {
      Optional<RedisLogin> bestReplica = bestReplica(local.info(), instance, accounts);
      if (bestReplica.isPresent()) {
        try (RedisSession replica = RedisSession.open(bestReplica.get(), REPLY_TIMEOUT)) {
          failOver(
              local, replica, timeout.compareTo(FAILOVER_TIMEOUT) < 0 ? timeout : FAILOVER_TIMEOUT);
        }
      }
    } catch (RedisFailure e) {
      // Its replicas will detect the failure, and one of them takes over then.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Blocked clients are disconnected first. Those that come back are paused, and get a redirection
   * afterwards.
   */
  private static void failOver(RedisSession local, RedisSession replica, Duration timeout)
      throws RedisFailure, InterruptedException {
    local.call("CLIENT", "PAUSE", String.valueOf(timeout.toMillis()), "WRITE");
    try {
      local.pipeline(ConnectedClient.commandsToDisconnectBlocked(local));
      replica.call("CLUSTER", "FAILOVER");
      awaitDemotion(local, timeout);
    } finally {
      local.call("CLIENT", "UNPAUSE");
    }
  }

  /** The replica with the highest offset; empty if this server is a replica. */
  private static Optional<RedisLogin> bestReplica(
      RedisInfo info, Instance instance, Accounts accounts) {
    RedisLogin local = RedisLogin.administrator(instance, accounts).verifyingPeers(instance);
    return info.values().entrySet().stream()
        .filter(entry -> info.is("role", "master") && entry.getKey().matches("slave\\d+"))
        .map(Map.Entry::getValue)
        .map(REPLICA::matcher)
        .filter(Matcher::matches)
        .max(Comparator.comparingLong(replica -> Long.parseLong(replica.group(3))))
        .map(replica -> local.at(replica.group(1), Integer.parseInt(replica.group(2))));
  }

  private static void awaitDemotion(RedisSession local, Duration timeout)
      throws RedisFailure, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (local.info().is("role", "master") && System.nanoTime() < deadline) {
      Thread.sleep(POLL_INTERVAL);
    }
  }
}
