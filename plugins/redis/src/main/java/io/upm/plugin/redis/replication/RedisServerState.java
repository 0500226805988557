package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.client.Info;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What one server said of itself.
 *
 * @param runId another one after each start
 * @param version of the server
 * @param upstream whom it follows; empty for a master, which takes writes
 * @param missed pings of that one that surely failed to come; {@link #APART} without a connection
 * @param syncing whether it is being given all data anew
 * @param history which stream of changes its data come from, and the place in it; says nothing
 *     while it still reads its files
 * @param keys how many it holds; of those in its files as many as it has read
 * @param files what it has from its volume
 * @param need which replicas have to be there for it to take a write
 * @param followers how many get what it writes, as it sees it
 * @param priority Sentinels choose the replica with the smallest, and never one with 0
 * @param tls what it can do about encryption
 */
record RedisServerState(
    String runId,
    String version,
    Optional<Address> upstream,
    int missed,
    boolean syncing,
    History history,
    long keys,
    Files files,
    Need need,
    int followers,
    int priority,
    Tls tls) {

  /** Setting: replicas that have to be there for a write. */
  static final String NEEDED = "min-replicas-to-write";

  /** Setting: seconds without a word from a replica until it doesn't count for that. */
  static final String LAG = "min-replicas-max-lag";

  private static final String PRIORITY = "replica-priority";

  private static final String PING = "repl-ping-replica-period";

  /** What a replica without a connection to its source has missed. */
  static final int APART = Integer.MAX_VALUE;

  /** Pings that may be missed before a replica counts as one without a connection. */
  private static final int MISSED = 3;

  /**
   * Without whom a source takes no writes.
   *
   * @param replicas how many; 0 while it doesn't mind them, or minds them later than a failover
   *     reckons with
   * @param lag seconds without a word from one after which it isn't there
   */
  record Need(int replicas, int lag) {
    static final Need NONE = new Need(0, 0);

    /** To Redis a lag of 0 means that no replica has to be there. */
    static Need of(Map<String, String> settings) {
      int lag = Integer.parseInt(settings.getOrDefault(LAG, "0"));
      return lag == 0 || lag > ShutOut.LONGEST_LAG
          ? new Need(0, lag)
          : new Need(Integer.parseInt(settings.getOrDefault(NEEDED, "0")), lag);
    }
  }

  /**
   * A place in a stream of changes. Two offsets can be compared only in the same stream.
   *
   * @param id of the stream
   * @param former id of the stream that it goes on from
   * @param offset bytes
   */
  record History(String id, String former, long offset) {
    boolean shares(History other) {
      return id.equals(other.id) || id.equals(other.former) || former.equals(other.id);
    }
  }

  /**
   * What a server has from its volume.
   *
   * @param loading whether it still reads it; it answers meanwhile, and takes no orders
   * @param appends whether it has an append-only file: unless the volume is an old one, that holds
   *     all that it acknowledged; it knows no place in a history
   * @param volume what its agent knows of the volume
   * @param until when the files were written last that it began with, by its node's clock; {@link
   *     Instant#EPOCH} if nobody says so
   */
  record Files(boolean loading, boolean appends, Volume volume, Instant until) {
    Files(boolean loading, boolean appends, Volume volume) {
      this(loading, appends, volume, Instant.EPOCH);
    }

    static Files of(Info info) {
      // A replica that is given all data reads those, and not its volume.
      boolean synced = info.is("master_sync_in_progress", "1");
      return new Files(
          info.is("loading", "1") && !synced, info.is("aof_enabled", "1"), Volume.UNTOLD);
    }
  }

  /** Whether a server without keys may have lost them. */
  enum Volume {
    /** It began with nothing, and got nothing since. */
    NEW,
    /** What is on it is the server's, even if that is no key. */
    USED,
    /** The same, but what it has read there may lack what came later. */
    OLD,
    /** Its agent has not spoken yet since the server was started. */
    UNTOLD
  }

  /**
   * Encryption, as far as replication goes.
   *
   * @param port at which it serves encrypted connections; 0 for none
   * @param trusts whether it can check a source's certificate
   * @param used whether it asks its source for an encrypted connection
   */
  record Tls(int port, boolean trusts, boolean used) {
    static final Tls NONE = new Tls(0, false, false);

    static Tls of(Map<String, String> settings) {
      return new Tls(
          Integer.parseInt(settings.getOrDefault("tls-port", "0")),
          !settings.getOrDefault("tls-ca-cert-file", "").isEmpty(),
          settings.getOrDefault(REPLICATION, "no").equals("yes"));
    }

    /** Setting: whether a replica encrypts what it says to its source. */
    static final String REPLICATION = "tls-replication";
  }

  /** A source says something at least this often, unless it is set otherwise. */
  private static final int PING_SECONDS = 10;

  /**
   * Of two offsets that a server has, the one that counts is what it carried out.
   *
   * @param settings those about replicas and encryption
   */
  static RedisServerState of(Info info, Map<String, String> settings) {
    int ping = Integer.parseInt(settings.getOrDefault(PING, String.valueOf(PING_SECONDS)));
    boolean master = info.is("role", "master");
    Optional<Address> upstream =
        master
            ? Optional.empty()
            : Optional.of(new Address(info.get("master_host"), (int) info.number("master_port")));
    return new RedisServerState(
        info.get("run_id"),
        info.get("redis_version"),
        upstream,
        missed(info, ping),
        info.is("master_sync_in_progress", "1"),
        new History(
            info.get("master_replid"),
            info.get("master_replid2"),
            info.number(master ? "master_repl_offset" : "slave_repl_offset")),
        info.keys(),
        Files.of(info),
        Need.of(settings),
        (int) info.number("connected_slaves"),
        Integer.parseInt(settings.getOrDefault(PRIORITY, "100")),
        Tls.of(settings));
  }

  /** It counts by whole seconds, so one of them may have been a moment. */
  private static int missed(Info info, int ping) {
    return info.is("master_link_status", "up")
        ? (int) Math.max(0, info.number("master_last_io_seconds_ago") - 1) / ping
        : APART;
  }

  /** Whether it hears its source, and gets what that writes. */
  boolean linked() {
    return missed < MISSED;
  }

  int needed() {
    return need.replicas();
  }

  boolean isMaster() {
    return upstream.isEmpty();
  }

  /** Whether it may have got more since it was read, of so much that was written. */
  boolean mayLack(long written) {
    return !isMaster() && !isClosed() && history.offset() < written;
  }

  /** Whoever set its priority to 0 wants it to stay a replica. */
  boolean mayLead() {
    return priority != 0;
  }

  /** Follows nobody, and takes no writes. */
  boolean isClosed() {
    return upstream.filter(Address.NOBODY::equals).isPresent();
  }

  /** Whether what it has can be compared with what others have. */
  boolean isLoading() {
    return files.loading();
  }

  /**
   * The same with what its agent says.
   *
   * @param deaf whether it has missed a ping, which its agent knows sooner than it does
   */
  RedisServerState on(Volume volume, Instant until, boolean deaf) {
    return new RedisServerState(
        runId,
        version,
        upstream,
        Math.max(missed, deaf ? 1 : 0),
        syncing,
        history,
        keys,
        new Files(files.loading(), files.appends(), volume, until),
        need,
        followers,
        priority,
        tls);
  }
}
