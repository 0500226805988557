package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisInfo;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The replication state that one server reported.
 *
 * @param runId changes with every start
 * @param version the Redis version
 * @param upstream the address that it replicates from; empty for a master, which accepts writes
 * @param missedPings how many of the source's pings it has certainly missed; {@link #DISCONNECTED}
 *     if the link is down
 * @param syncing whether a full sync is in progress
 * @param replication its replication ID and offset; meaningless while it is loading its data
 * @param keys the number of keys; while it is loading, the number loaded so far
 * @param files the state of its data files
 * @param minReplicas the replicas that it requires to accept a write
 * @param connectedReplicas the number of replicas that it reports as connected
 * @param priority {@code replica-priority}: Sentinels promote the lowest, and never 0
 * @param tls its TLS settings
 * @param hold whether it holds writes
 */
public record RedisServerState(
    String runId,
    String version,
    Optional<Address> upstream,
    int missedPings,
    boolean syncing,
    ReplicationPosition replication,
    long keys,
    Files files,
    MinReplicas minReplicas,
    int connectedReplicas,
    int priority,
    Tls tls,
    Hold hold) {
  /** Creates the state of a server that holds no writes. */
  public RedisServerState(
      String runId,
      String version,
      Optional<Address> upstream,
      int missedPings,
      boolean syncing,
      ReplicationPosition replication,
      long keys,
      Files files,
      MinReplicas minReplicas,
      int connectedReplicas,
      int priority,
      Tls tls) {
    this(
        runId,
        version,
        upstream,
        missedPings,
        syncing,
        replication,
        keys,
        files,
        minReplicas,
        connectedReplicas,
        priority,
        tls,
        Hold.NONE);
  }

  /**
   * The state of a {@link WriteHold}.
   *
   * @param waitingClients the number of applications that wait on the server during the hold
   */
  public record Hold(boolean active, long waitingClients) {
    static final Hold NONE = new Hold(false, 0);
  }

  /** The setting for the number of replicas that a write requires. */
  static final String MIN_REPLICAS = "min-replicas-to-write";

  /** The setting for the seconds of lag after which a replica no longer counts. */
  static final String MAX_LAG = "min-replicas-max-lag";

  private static final String PRIORITY = "replica-priority";

  private static final String PING_PERIOD = "repl-ping-replica-period";

  /** The number of missed pings of a replica whose link is down. */
  public static final int DISCONNECTED = Integer.MAX_VALUE;

  /** The number of missed pings at which a link counts as down. */
  private static final int MAX_MISSED_PINGS = 3;

  /**
   * The replicas that a source requires to accept writes.
   *
   * @param replicas their number; 0 if the check is disabled, or too slow for a failover to rely on
   * @param lag the seconds of lag after which a replica no longer counts
   */
  public record MinReplicas(int replicas, int lag) {
    static final MinReplicas NONE = new MinReplicas(0, 0);

    /** In Redis, a lag of 0 disables the check. */
    static MinReplicas of(Map<String, String> settings) {
      int lag = Integer.parseInt(settings.getOrDefault(MAX_LAG, "0"));
      return lag == 0 || lag > FencingDelay.LONGEST_SUPPORTED_LAG
          ? new MinReplicas(0, lag)
          : new MinReplicas(Integer.parseInt(settings.getOrDefault(MIN_REPLICAS, "0")), lag);
    }
  }

  /**
   * A position in a replication stream. Offsets are comparable only within one replication ID.
   *
   * @param id {@code master_replid}
   * @param previousId {@code master_replid2}, the stream that this one continues
   * @param offset the offset in bytes
   */
  public record ReplicationPosition(String id, String previousId, long offset) {
    boolean isRelatedTo(ReplicationPosition other) {
      return id.equals(other.id) || id.equals(other.previousId) || previousId.equals(other.id);
    }
  }

  /**
   * The state of a server's data files.
   *
   * @param loading whether it is still loading them; meanwhile it answers INFO but rejects most
   *     commands
   * @param hasAof whether the AOF is enabled. Unless the volume is stale, the AOF has every
   *     acknowledged write. It has no replication offset.
   * @param volume what the agent knows about the volume
   * @param writtenAt when the files that it started from were last written, by its node's clock;
   *     {@link Instant#EPOCH} if unknown
   */
  record Files(boolean loading, boolean hasAof, Volume volume, Instant writtenAt) {
    Files(boolean loading, boolean hasAof, Volume volume) {
      this(loading, hasAof, volume, Instant.EPOCH);
    }

    static Files of(RedisInfo info) {
      // During a full sync, a replica loads the source's data and not its own files.
      boolean fullSync = info.is("master_sync_in_progress", "1");
      return new Files(
          info.is("loading", "1") && !fullSync, info.is("aof_enabled", "1"), Volume.UNREPORTED);
    }
  }

  /** The state of the data volume, which shows whether an empty server may have lost its keys. */
  enum Volume {
    /** The server started with an empty volume and has received no data since. */
    NEW,
    /** The volume has the server's current data, even if there are no keys. */
    CURRENT,
    /** The volume has the server's data, but the loaded files may lack later writes. */
    STALE,
    /** The agent has not reported since the server started. */
    UNREPORTED
  }

  /**
   * The TLS settings that matter for replication.
   *
   * @param port the TLS port; 0 if there is none
   * @param hasCa whether it can verify a source's certificate
   * @param used whether it replicates over TLS
   * @param required whether its replicas and Sentinels must use the TLS port
   * @param authorities digests of the CAs that it trusts; none if its agent hasn't reported them
   */
  public record Tls(
      int port, boolean hasCa, boolean used, boolean required, Set<String> authorities) {
    public static final Tls NONE = new Tls(0, false, false, false, Set.of());

    public Tls {
      authorities = Set.copyOf(authorities);
    }

    static Tls of(RedisInfo info, Map<String, String> settings) {
      int port = Integer.parseInt(settings.getOrDefault("tls-port", "0"));
      return new Tls(
          port,
          !settings.getOrDefault("tls-ca-cert-file", "").isEmpty(),
          settings.getOrDefault(REPLICATION, "no").equals("yes"),
          // INFO shows the TLS port only if there is no plain one.
          port > 0
              && (info.number("tcp_port") == port
                  || String.valueOf(port).equals(settings.get(RedisObserve.ANNOUNCED_PORT))),
          Set.of());
    }

    Tls withAuthorities(Set<String> digests) {
      return new Tls(port, hasCa, used, required, digests);
    }

    /** The setting that makes a replica connect to its source over TLS. */
    static final String REPLICATION = "tls-replication";
  }

  /** Redis' default interval between the source's pings. */
  private static final int PING_SECONDS = 10;

  /**
   * Parses the state. For a replica, the offset is the applied one and not the received one.
   *
   * @param settings the replica and TLS settings
   */
  static RedisServerState of(RedisInfo info, Map<String, String> settings, Hold hold) {
    int ping = Integer.parseInt(settings.getOrDefault(PING_PERIOD, String.valueOf(PING_SECONDS)));
    boolean master = info.is("role", "master");
    Optional<Address> upstream =
        master
            ? Optional.empty()
            : Optional.of(new Address(info.get("master_host"), (int) info.number("master_port")));
    return new RedisServerState(
        info.get("run_id"),
        info.version(),
        upstream,
        missedPings(info, ping),
        info.is("master_sync_in_progress", "1"),
        new ReplicationPosition(
            info.get("master_replid"),
            info.get("master_replid2"),
            info.number(master ? "master_repl_offset" : "slave_repl_offset")),
        info.keys(),
        Files.of(info),
        MinReplicas.of(settings),
        (int) info.number("connected_slaves"),
        Integer.parseInt(settings.getOrDefault(PRIORITY, "100")),
        Tls.of(info, settings),
        hold);
  }

  /** Redis counts whole seconds, so one second is subtracted for rounding. */
  private static int missedPings(RedisInfo info, int ping) {
    return info.is("master_link_status", "up")
        ? (int) Math.max(0, info.number("master_last_io_seconds_ago") - 1) / ping
        : DISCONNECTED;
  }

  /** Whether it is connected to its source and receives its writes. */
  public boolean isLinkUp() {
    return missedPings < MAX_MISSED_PINGS;
  }

  int requiredReplicas() {
    return minReplicas.replicas();
  }

  /** Whether it acts as a source. During an import it does so without accepting writes. */
  public boolean isMaster() {
    return upstream.isEmpty() || isImporting();
  }

  public boolean isImporting() {
    return upstream
        .filter(at -> RedisEngine.isImportRelay(at.host(), String.valueOf(at.port())))
        .isPresent();
  }

  /**
   * Whether it is an attached replica behind the given offset, and so may have received more since
   * it was read.
   */
  boolean mayBeBehind(long sourceOffset) {
    return !isMaster() && !isDetached() && replication.offset() < sourceOffset;
  }

  /** A priority of 0 means that the user doesn't want it promoted. */
  boolean hasNonzeroPriority() {
    return priority != 0;
  }

  /** Whether it is read-only and replicates from no source. */
  public boolean isDetached() {
    return upstream.filter(Address.NO_SOURCE::equals).isPresent();
  }

  /** Whether it is still loading its data, which can't be compared until then. */
  public boolean isLoading() {
    return files.loading();
  }

  /**
   * Returns a copy with the facts that the agent reported.
   *
   * @param missedPing whether it has missed a ping, which the agent detects before Redis does
   */
  RedisServerState withAgentFacts(
      Volume volume, Instant until, boolean missedPing, Set<String> authorities) {
    return new RedisServerState(
        runId,
        version,
        upstream,
        Math.max(missedPings, missedPing ? 1 : 0),
        syncing,
        replication,
        keys,
        new Files(files.loading(), files.hasAof(), volume, until),
        minReplicas,
        connectedReplicas,
        priority,
        tls.withAuthorities(authorities),
        hold);
  }
}
