package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.client.Info;
import io.upm.plugin.redis.client.RedisFailure;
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
final class RedisFarewell {
  private static final Duration ANSWER = Duration.ofSeconds(2);

  /** Redis aborts a manual failover after this time. */
  private static final Duration LONGEST = Duration.ofSeconds(5);

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);

  private static final Pattern REPLICA =
      Pattern.compile("ip=([^,]*),port=(\\d+),state=online,offset=(\\d+),.*");

  private RedisFarewell() {}

  /**
   * Fails over to a replica, if this server is a master that has one.
   *
   * @param timeout the longest time to wait
   */
  static void handOver(Instance instance, Accounts accounts, Duration limit) {
    try (RedisSession own =
        RedisSession.open(RedisLogin.administrator(instance, accounts), ANSWER)) {
      Optional<RedisLogin> heir = heir(own.info(), instance, accounts);
      if (heir.isPresent()) {
        try (RedisSession replica = RedisSession.open(heir.get(), ANSWER)) {
          replica.call("CLUSTER", "FAILOVER");
        }
        awaitSuccessor(own, limit.compareTo(LONGEST) < 0 ? limit : LONGEST);
      }
    } catch (RedisFailure e) {
      // Its replicas will detect the failure, and one of them takes over then.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The replica with the highest offset; empty if this server is a replica. */
  private static Optional<RedisLogin> heir(Info info, Instance instance, Accounts accounts) {
    RedisLogin own = RedisLogin.administrator(instance, accounts);
    return info.values().entrySet().stream()
        .filter(entry -> info.is("role", "master") && entry.getKey().matches("slave\\d+"))
        .map(Map.Entry::getValue)
        .map(REPLICA::matcher)
        .filter(Matcher::matches)
        .max(Comparator.comparingLong(replica -> Long.parseLong(replica.group(3))))
        .map(replica ->
            new RedisLogin(
                replica.group(1), Integer.parseInt(replica.group(2)), own.user(), own.password()));
  }

  private static void awaitSuccessor(RedisSession own, Duration limit)
      throws RedisFailure, InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    while (own.info().is("role", "master") && System.nanoTime() < end) {
      Thread.sleep(BETWEEN_LOOKS);
    }
  }
}
