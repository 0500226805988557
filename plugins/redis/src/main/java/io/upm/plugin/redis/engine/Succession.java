package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.Info;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Promotes a replica before a killed cluster master without an AOF is started again. Otherwise it
 * would resume as master with no keys or stale ones, and its replicas would drop theirs to match
 * it. See "Safety of replication when master has persistence turned off" in the Redis manual.
 */
public final class Succession {
  private static final Duration ANSWER = Duration.ofSeconds(2);

  /** Redis aborts a failover election after this time. */
  private static final Duration VOTE = Duration.ofSeconds(5);

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

  /** A replica reports its link's downtime in whole seconds. */
  private static final Duration ROUNDING = Duration.ofSeconds(2);

  /** Matches the server's own line if it is a master with slots, and captures its node ID. */
  private static final Pattern SOURCE =
      Pattern.compile("(?m)^(\\w+) \\S+ \\S*myself\\S* - (?:\\S+ ){4}\\d");

  /** Matches a replica's line, and captures its node ID, address, port and master. */
  private static final Pattern OTHER =
      Pattern.compile("(?m)^(\\w+) (\\S*):(\\d+)@\\S+ \\S+ (\\w+) .*$");

  /** A replica, as the master last knew it. */
  record Replica(String id, String host, int port) {}

  private record Heir(Replica replica, long offset) {}

  private final Instance instance;
  private final RedisLogin own;

  private Succession(Instance instance, RedisLogin own) {
    this.instance = instance;
    this.own = own;
  }

  /**
   * Returns when the server may be started.
   *
   * @param readable whether it can read its data files; if not, a replica that has all of their
   *     data takes over
   * @throws PluginException while a replica has newer writes but can't take over
   */
  static void settle(Instance instance, Accounts accounts, boolean readable) throws IOException {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    if (RedisEngine.isCluster(instance.mode())
        && Files.exists(layout.nodes())
        && !(readable && hasLog(layout))) {
      Optional<Instant> snapshot =
          readable
              ? written(layout.server().resolve(RedisDataLayout.SNAPSHOT))
              : Saved.until(layout);
      new Succession(instance, RedisLogin.administrator(instance, accounts))
          .settle(replicas(Files.readString(layout.nodes())), snapshot);
    }
  }

  /** Whether the server loads an AOF at its start. */
  private static boolean hasLog(RedisDataLayout layout) throws IOException {
    return !Files.readAllLines(layout.configuration()).contains("appendonly no")
        && Files.exists(layout.manifest());
  }

  private static Optional<Instant> written(Path file) throws IOException {
    return Files.exists(file)
        ? Optional.of(Files.getLastModifiedTime(file).toInstant())
        : Optional.empty();
  }

  /**
   * The replicas of the server that wrote a {@code nodes.conf}; none if it had no slots.
   *
   * @param text the lines of {@code CLUSTER NODES}, and one line of variables
   */
  static List<Replica> replicas(String text) {
    Matcher self = SOURCE.matcher(text);
    return self.find()
        ? OTHER
            .matcher(text)
            .results()
            .filter(other -> other.group(4).equals(self.group(1)))
            .map(other ->
                new Replica(other.group(1), other.group(2), Integer.parseInt(other.group(3))))
            .toList()
        : List.of();
  }

  /** Whether the server that wrote the text is a master with slots. */
  static boolean hasSlots(String text) {
    return SOURCE.matcher(text).find();
  }

  /**
   * The node IDs of all servers in the shard of the server that wrote the text, including its own.
   */
  static Set<String> shard(String text) {
    List<String[]> servers =
        text.lines().map(line -> line.split(" ", -1)).filter(words -> words.length > 4).toList();
    return servers.stream()
        .filter(words -> words[2].contains("myself"))
        .map(words -> words[3].equals("-") ? words[0] : words[3])
        .flatMap(head ->
            servers.stream()
                .filter(words -> words[0].equals(head) || words[3].equals(head))
                .map(words -> words[0]))
        .collect(Collectors.toSet());
  }

  /**
   * Whether a replica has writes that its master would start without.
   *
   * @param replica its reply to {@code INFO}
   * @param snapshot when the master's snapshot was written, if it has one
   */
  public static boolean hasMore(Info replica, Optional<Instant> snapshot, Instant now) {
    if (!replica.is("role", "slave") || replica.keys() == 0) {
      return false;
    }
    // The field is missing while the link is up, and -1 if it has never been up since the replica
    // started.
    long seconds = replica.number("master_link_down_since_seconds");
    Instant heard = now.minusSeconds(seconds).plus(ROUNDING);
    return seconds >= 0 && snapshot.filter(heard::isBefore).isEmpty();
  }

  private void settle(List<Replica> replicas, Optional<Instant> snapshot) {
    var heirs = new ArrayList<Heir>();
    boolean all = true;
    for (Replica replica : replicas) {
      try (RedisSession session = session(replica)) {
        Info info = session.info();
        if (session.call("CLUSTER", "MYID").equals(replica.id())
            && hasMore(info, snapshot, Instant.now())) {
          heirs.add(new Heir(replica, info.number("slave_repl_offset")));
        }
      } catch (RedisFailure e) {
        // Other nodes may still reach it, so it may have been promoted.
        all = false;
      }
    }
    Optional<Heir> best = heirs.stream().max(Comparator.comparingLong(Heir::offset));
    if (best.isPresent()) {
      handOver(best.get().replica(), all);
    }
  }

  private RedisSession session(Replica replica) throws RedisFailure {
    return RedisSession.open(
        new RedisLogin(replica.host(), replica.port(), own.user(), own.password()), ANSWER);
  }

  /**
   * Uses FORCE, which requests the other masters' votes without waiting for failure detection. If
   * most masters were killed too, it uses TAKEOVER, but only if all replicas answered: then no
   * other one was promoted, and there are no newer writes.
   */
  private void handOver(Replica heir, boolean alone) {
    String why = "a majority of the masters didn't vote for it";
    try (RedisSession session = session(heir)) {
      if (takesOver(session, "FORCE") || (alone && takesOver(session, "TAKEOVER"))) {
        return;
      }
    } catch (RedisFailure e) {
      why = e.sentence();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      why = "it was interrupted";
    }
    throw PluginException.retryable(
        ("%s would start without its latest keys; its replica at %s has them and"
                + " must take over first: %s")
            .formatted(instance.identity().unit(), heir.host(), why),
        null);
  }

  private static boolean takesOver(RedisSession session, String how)
      throws RedisFailure, InterruptedException {
    session.call("CLUSTER", "FAILOVER", how);
    long end = System.nanoTime() + VOTE.toNanos();
    boolean master = false;
    while (!master && System.nanoTime() < end) {
      Thread.sleep(BETWEEN_LOOKS);
      master = session.info().is("role", "master");
    }
    return master;
  }
}
