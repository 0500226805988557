package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.ServerIdentity;
import io.upm.plugin.redis.replication.RedisSituation.Known;
import io.upm.spi.topology.Step;
import java.util.List;
import java.util.Map;

/** Creates the steps of a replication topology as data. {@link RedisAct} executes them. */
final class RedisSteps {
  /** Makes a server read-only, with no source. */
  static final String CLOSE = "follow-nobody";

  /** Detaches several replicas at once, so that their source rejects writes. */
  static final String LEAVE = "leave-source";

  /** Makes a server writable. */
  static final String OPEN = "open-for-writes";

  /** Makes a server replicate from the source. */
  static final String FOLLOW = "follow";

  /** Sets the number of replicas that a write requires. */
  static final String NEED = "need-replicas";

  /** Pauses writes until the switchover target has caught up, then makes the source read-only. */
  static final String HAND_OVER = "hand-over";

  /** Makes Sentinels monitor the source. */
  static final String WATCH = "set-up-sentinels";

  /** Asks a Sentinel to fail over. */
  static final String FAIL_OVER = "have-sentinels-fail-over";

  /** Makes a Sentinel rediscover the replicas and the other Sentinels. */
  static final String RESET = "reset-sentinel";

  /** Makes a Sentinel stop monitoring. */
  static final String DISMISS = "dismiss-sentinel";

  /** Makes a server announce the spec's address to its source, and so to the Sentinels. */
  static final String ANNOUNCE = "announce";

  /** Sets a replica's {@code replica-priority}. */
  static final String PREFER = "set-priority";

  /**
   * The run id that the step was decided for. The step is not applied to a server that has
   * restarted since.
   */
  static final String RUN = "runId";

  static final ServerIdentity<RedisServerState> SERVER =
      new ServerIdentity<>(RUN, RedisServerState::runId, "it was restarted");

  static final String SOURCE = "source";
  static final String SOURCE_RUN = "sourceRunId";
  static final String HOST = "sourceHost";
  static final String PORT = "sourcePort";
  static final String ENCRYPTED = "encrypted";
  static final String COUNT = "replicas";
  static final String TO = "to";

  static final String QUORUM = "quorum";
  static final String PRIORITY = "priority";

  /** Comma-separated names of the replicas or Sentinels that the step applies to. */
  static final String REPLICAS = "names";

  /** Comma-separated names of masters that have foreign data. */
  static final String APART = "apart";

  /** Whether to disconnect the clients, because they may have connected to this server to write. */
  static final String CUT = "cutClients";

  private RedisSteps() {}

  static Step close(Known server, String reason) {
    return SERVER.step(CLOSE, server, Map.of(), reason);
  }

  /**
   * Creates the step that fences a source.
   *
   * @param replicas the replicas to detach; one that has restarted since is already detached
   */
  static Step leave(List<Known> replicas, String reason) {
    return SERVER.step(
        LEAVE, replicas.getFirst(), Map.of(REPLICAS, Respondent.names(replicas, ",")), reason);
  }

  static Step open(Known server, List<Known> apart, String reason) {
    return SERVER.step(OPEN, server, Map.of(APART, Respondent.names(apart, ",")), reason);
  }

  static Step follow(Known replica, Known source, boolean encrypted, String reason) {
    int port = encrypted ? source.state().tls().port() : source.member().at().port();
    boolean wrote = replica.state().isMaster() || replica.state().isClosed();
    return SERVER.step(
        FOLLOW,
        replica,
        Map.of(
            SOURCE, source.name(),
            SOURCE_RUN, source.state().runId(),
            HOST, source.member().at().host(),
            PORT, String.valueOf(port),
            ENCRYPTED, String.valueOf(encrypted),
            CUT, String.valueOf(wrote)),
        reason);
  }

  static Step need(Known source, int replicas, String reason) {
    return SERVER.step(NEED, source, Map.of(COUNT, String.valueOf(replicas)), reason);
  }

  static Step handOver(Known source, Known successor, String reason) {
    return SERVER.step(HAND_OVER, source, Map.of(TO, successor.name()), reason);
  }

  /**
   * Creates the step that configures Sentinels.
   *
   * @param sentinels the names of their nodes
   */
  static Step watch(List<String> sentinels, Known source, int quorum, String reason) {
    return new Step(
        WATCH,
        sentinels.getFirst(),
        Map.of(
            REPLICAS, String.join(",", sentinels),
            HOST, source.member().at().host(),
            PORT, String.valueOf(source.member().at().port()),
            QUORUM, String.valueOf(quorum)),
        reason);
  }

  static Step failOver(String sentinel, String reason) {
    return new Step(FAIL_OVER, sentinel, Map.of(), reason);
  }

  static Step reset(String sentinel, String reason) {
    return new Step(RESET, sentinel, Map.of(), reason);
  }

  static Step dismiss(String sentinel, String reason) {
    return new Step(DISMISS, sentinel, Map.of(), reason);
  }

  static Step announce(Known server, String reason) {
    Address at = server.member().at();
    return SERVER.step(
        ANNOUNCE, server, Map.of(HOST, at.host(), PORT, String.valueOf(at.port())), reason);
  }

  static Step prefer(Known server, int priority, String reason) {
    return SERVER.step(PREFER, server, Map.of(PRIORITY, String.valueOf(priority)), reason);
  }
}
