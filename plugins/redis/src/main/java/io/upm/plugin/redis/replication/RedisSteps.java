package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.ServerIdentity;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Step;
import java.util.List;
import java.util.Map;

/** Creates the steps of a replication topology as data. {@link RedisAct} executes them. */
public final class RedisSteps {
  /** Makes a server read-only, with no source. */
  static final String MAKE_READ_ONLY = "follow-nobody";

  /** Detaches several replicas at once, so that their source rejects writes. */
  static final String DETACH_REPLICAS = "leave-source";

  /** Makes a server writable. */
  static final String MAKE_WRITABLE = "open-for-writes";

  /** Makes a server replicate from the source. */
  static final String REPLICATE = "follow";

  /** Sets the number of replicas that a write requires. */
  static final String REQUIRE_REPLICAS = "need-replicas";

  /** Pauses writes until the switchover target has caught up, then demotes the source. */
  static final String HAND_OVER = "hand-over";

  /**
   * Disconnects the clients of a server that holds writes, so that they reconnect to the source.
   */
  static final String REDIRECT_CLIENTS = "redirect-clients";

  /** Makes an agent kill its hung server. */
  static final String KILL_SERVER = "kill-server";

  /** Makes Sentinels monitor the source. */
  public static final String CONFIGURE_SENTINELS = "set-up-sentinels";

  /** Asks a Sentinel to fail over. */
  public static final String FAIL_OVER = "have-sentinels-fail-over";

  /** Makes a Sentinel rediscover the replicas and the other Sentinels. */
  public static final String RESET = "reset-sentinel";

  /** Makes a Sentinel stop monitoring. */
  public static final String RELEASE_SENTINEL = "dismiss-sentinel";

  /** Makes a server announce the spec's address to its source, and so to the Sentinels. */
  static final String ANNOUNCE = "announce";

  /** Sets a replica's {@code replica-priority}. */
  static final String SET_PRIORITY = "set-priority";

  /**
   * The run id that the step was decided for. The step is not applied to a server that has
   * restarted since.
   */
  static final String RUN_ID = "runId";

  static final ServerIdentity<RedisServerState> SERVER =
      new ServerIdentity<>(RUN_ID, RedisServerState::runId, "it was restarted");

  static final String SOURCE = "source";
  static final String SOURCE_RUN_ID = "sourceRunId";
  public static final String HOST = "sourceHost";
  public static final String PORT = "sourcePort";
  static final String ENCRYPTED = "encrypted";
  static final String COUNT = "replicas";
  static final String TO = "to";

  public static final String QUORUM = "quorum";
  static final String PRIORITY = "priority";

  /** Comma-separated names of the replicas or Sentinels that the step applies to. */
  public static final String REPLICAS = "names";

  /** Comma-separated names of masters that have foreign data. */
  static final String FOREIGN = "apart";

  /** Whether to disconnect the clients, because they may have connected to this server to write. */
  static final String DISCONNECT_CLIENTS = "cutClients";

  /** Whether the switchover target holds writes until it is promoted. */
  static final String HOLD_TARGET = "holdTarget";

  private RedisSteps() {}

  static Step makeReadOnly(ReachableServer server, String reason) {
    return SERVER.step(MAKE_READ_ONLY, server, Map.of(), reason);
  }

  /**
   * Creates the step that fences a source.
   *
   * @param replicas the replicas to detach; one that has restarted since is already detached
   */
  static Step detachReplicas(List<ReachableServer> replicas, String reason) {
    return SERVER.step(
        DETACH_REPLICAS,
        replicas.getFirst(),
        Map.of(REPLICAS, Respondent.names(replicas, ",")),
        reason);
  }

  static Step makeWritable(ReachableServer server, List<ReachableServer> foreign, String reason) {
    return SERVER.step(
        MAKE_WRITABLE, server, Map.of(FOREIGN, Respondent.names(foreign, ",")), reason);
  }

  public static Step replicate(
      ReachableServer replica, ReachableServer source, RedisSituation situation, String reason) {
    boolean encrypted = situation.shouldUseTls(replica, source);
    int port = situation.address(source.member(), encrypted).port();
    boolean mayHaveWriters =
        replica.state().isMaster()
            || replica.state().isDetached()
            || replica.state().hold().active();
    return SERVER.step(
        REPLICATE,
        replica,
        Map.of(
            SOURCE, source.name(),
            SOURCE_RUN_ID, source.state().runId(),
            HOST, source.member().at().host(),
            PORT, String.valueOf(port),
            ENCRYPTED, String.valueOf(encrypted),
            DISCONNECT_CLIENTS, String.valueOf(mayHaveWriters)),
        reason);
  }

  static Step requireReplicas(ReachableServer source, int replicas, String reason) {
    return SERVER.step(REQUIRE_REPLICAS, source, Map.of(COUNT, String.valueOf(replicas)), reason);
  }

  static Step handOver(
      ReachableServer source, ReachableServer successor, boolean holdTarget, String reason) {
    return SERVER.step(
        HAND_OVER,
        source,
        Map.of(TO, successor.name(), HOLD_TARGET, String.valueOf(holdTarget)),
        reason);
  }

  static Step redirectClients(ReachableServer server, String reason) {
    return SERVER.step(REDIRECT_CLIENTS, server, Map.of(), reason);
  }

  static Step killServer(String name, String reason) {
    return new Step(KILL_SERVER, name, Map.of(), reason);
  }

  /**
   * Creates the step that configures Sentinels.
   *
   * @param sentinels the names of their nodes
   */
  public static Step configureSentinels(
      List<String> sentinels, Address source, int quorum, String reason) {
    return new Step(
        CONFIGURE_SENTINELS,
        sentinels.getFirst(),
        Map.of(
            REPLICAS,
            String.join(",", sentinels),
            HOST,
            source.host(),
            PORT,
            String.valueOf(source.port()),
            QUORUM,
            String.valueOf(quorum)),
        reason);
  }

  public static Step failOver(String sentinel, String reason) {
    return new Step(FAIL_OVER, sentinel, Map.of(), reason);
  }

  public static Step reset(String sentinel, String reason) {
    return new Step(RESET, sentinel, Map.of(), reason);
  }

  public static Step releaseSentinel(String sentinel, String reason) {
    return new Step(RELEASE_SENTINEL, sentinel, Map.of(), reason);
  }

  public static Step announce(
      ReachableServer server, Address at, boolean encrypted, String reason) {
    return SERVER.step(
        ANNOUNCE,
        server,
        Map.of(
            HOST, at.host(), PORT, String.valueOf(at.port()), ENCRYPTED, String.valueOf(encrypted)),
        reason);
  }

  public static Step setPriority(ReachableServer server, int priority, String reason) {
    return SERVER.step(SET_PRIORITY, server, Map.of(PRIORITY, String.valueOf(priority)), reason);
  }
}
