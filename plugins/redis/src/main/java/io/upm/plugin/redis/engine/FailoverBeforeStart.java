package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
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
public final class FailoverBeforeStart {
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

  /** Redis aborts a failover election after this time. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** A replica reports its link's downtime in whole seconds. */
  private static final Duration ROUNDING = Duration.ofSeconds(2);

  /** Matches the server's own line if it is a master with slots, and captures its node ID. */
  private static final Pattern OWN_MASTER_LINE =
      Pattern.compile("(?m)^(\\w+) \\S+ \\S*myself\\S* - (?:\\S+ ){4}\\d");

  /** Matches a replica's line, and captures its node ID, address, port and master. */
  private static final Pattern REPLICA_LINE =
      Pattern.compile("(?m)^(\\w+) (\\S*):(\\d+)@\\S+ \\S+ (\\w+) .*$");

  /** A replica, as the master last knew it. */
  record Replica(String id, String host, int port) {}

  private record Candidate(Replica replica, long offset) {}

  private final Instance instance;
  private final RedisLogin localLogin;

  private FailoverBeforeStart(Instance instance, RedisLogin localLogin) {
    this.instance = instance;
    this.localLogin = localLogin;
  }

  /**
   * Returns when the server may be started.
   *
   * @param readable whether it can read its data files; if not, a replica that has all of their
   *     data takes over
   * @throws PluginException while a replica has newer writes but can't take over
   */
  static void failOverIfNeeded(Instance instance, Accounts accounts, boolean readable)
      throws IOException {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    if (RedisEngine.isCluster(instance.mode())
        && Files.exists(layout.nodes())
        && !(readable && loadsAof(layout))) {
      Optional<Instant> snapshot =
          readable
              ? lastModified(layout.server().resolve(RedisDataLayout.SNAPSHOT))
              : LatestDataFile.lastWrite(layout);
      new FailoverBeforeStart(instance, RedisLogin.administrator(instance, accounts))
          .failOverIfNeeded(replicas(Files.readString(layout.nodes())), snapshot);
    }
  }

  /** Whether the server loads an AOF at its start. */
  private static boolean loadsAof(RedisDataLayout layout) throws IOException {
    return !Files.readAllLines(layout.configuration()).contains("appendonly no")
        && Files.exists(layout.manifest());
  }

  private static Optional<Instant> lastModified(Path file) throws IOException {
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
    Matcher self = OWN_MASTER_LINE.matcher(text);
    return self.find()
        ? REPLICA_LINE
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
    return OWN_MASTER_LINE.matcher(text).find();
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
        .flatMap(masterId ->
            servers.stream()
                .filter(words -> words[0].equals(masterId) || words[3].equals(masterId))
                .map(words -> words[0]))
        .collect(Collectors.toSet());
  }

  /**
   * Whether a replica has writes that its master would start without.
   *
   * @param replica its reply to {@code INFO}
   * @param snapshot when the master's snapshot was written, if it has one
   */
  public static boolean hasNewerData(RedisInfo replica, Optional<Instant> snapshot, Instant now) {
    if (!replica.is("role", "slave") || replica.keys() == 0) {
      return false;
    }
    // The field is missing while the link is up, and -1 if it has never been up since the replica
    // started.
    long seconds = replica.number("master_link_down_since_seconds");
    Instant lastConnected = now.minusSeconds(seconds).plus(ROUNDING);
    return seconds >= 0 && snapshot.filter(lastConnected::isBefore).isEmpty();
  }

  private void failOverIfNeeded(List<Replica> replicas, Optional<Instant> snapshot) {
    var candidates = new ArrayList<Candidate>();
    boolean allAnswered = true;
    for (Replica replica : replicas) {
      try (RedisSession session = session(replica)) {
        RedisInfo info = session.info();
        if (session.call("CLUSTER", "MYID").equals(replica.id())
            && hasNewerData(info, snapshot, Instant.now())) {
          candidates.add(new Candidate(replica, info.number("slave_repl_offset")));
        }
      } catch (RedisFailure e) {
        // Other nodes may still reach it, so it may have been promoted.
        allAnswered = false;
      }
    }
    Optional<Candidate> best = candidates.stream().max(Comparator.comparingLong(Candidate::offset));
    if (best.isPresent()) {
      promote(best.get().replica(), allAnswered);
    }
  }

  private RedisSession session(Replica replica) throws RedisFailure {
    // From 7.2 on, nodes.conf has the plain port even if it is closed.
    int port = replica.port() == 0 ? localLogin.port() : replica.port();
    return RedisSession.open(
        localLogin.verifyingPeers(instance).at(replica.host(), port), REPLY_TIMEOUT);
  }

  /**
   * Uses FORCE, which requests the other masters' votes without waiting for failure detection. If
   * most masters were killed too, it uses TAKEOVER, but only if all replicas answered: then no
   * other one was promoted, and there are no newer writes.
   */
  private void promote(Replica successor, boolean allAnswered) {
    String reason = "a majority of the masters didn't vote for it";
    try (RedisSession session = session(successor)) {
      if (tryFailover(session, "FORCE") || (allAnswered && tryFailover(session, "TAKEOVER"))) {
        return;
      }
    } catch (RedisFailure e) {
      reason = e.message();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      reason = "it was interrupted";
    }
    throw PluginException.retryable(
        ("%s would start without its latest keys; its replica at %s has them and"
                + " must take over first: %s")
            .formatted(instance.identity().unit(), successor.host(), reason),
        null);
  }

  private static boolean tryFailover(RedisSession session, String option)
      throws RedisFailure, InterruptedException {
    session.call("CLUSTER", "FAILOVER", option);
    long deadline = System.nanoTime() + ELECTION_TIMEOUT.toNanos();
    boolean master = false;
    while (!master && System.nanoTime() < deadline) {
      Thread.sleep(POLL_INTERVAL);
      master = session.info().is("role", "master");
    }
    return master;
  }
}
