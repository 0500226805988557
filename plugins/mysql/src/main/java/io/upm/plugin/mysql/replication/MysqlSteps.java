package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.ServerIdentity;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Member;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the steps that change one server, as data. {@link MysqlAct} runs them. */
final class MysqlSteps {
  /** Makes a server read-only. */
  static final String CLOSE = "set-read-only";

  /** Points the replicas that can switch at once at the source, and then makes it writable. */
  static final String OPEN = "open-for-writes";

  /** Replicates from the source, with GTID auto-positioning. */
  static final String FOLLOW = "follow";

  /** Starts replication with its current configuration. */
  static final String START = "start-replication";

  /** Stops replication and keeps its configuration. */
  static final String STOP = "stop-replication";

  /** Stops the receiver thread. The applier continues. */
  static final String STOP_RECEIVING = "stop-receiving";

  /** Prepares a new source: removes its channel and enables semi-sync, but leaves it read-only. */
  static final String PREPARE = "prepare-source";

  /** Kills the server, so that no pending commit is reported as successful during a shutdown. */
  static final String KILL = "kill";

  /** Removes the replication channel of a server that will be the source. */
  static final String FORGET = "forget-source";

  /** Sets whether commits wait for replicas. */
  static final String SEMI_SYNC_SOURCE = "semi-sync-source";

  /** Sets whether a replica acknowledges what it receives. */
  static final String SEMI_SYNC_REPLICA = "semi-sync-replica";

  /** Commits empty transactions with the GTIDs of the replicas' errant FLUSH statements. */
  static final String ADOPT = "adopt-flushes";

  /**
   * The server that the step was decided for. Another server at the same address is not touched.
   */
  static final String UUID = "serverUuid";

  static final ServerIdentity<MysqlServerState> SERVER =
      new ServerIdentity<>(
          UUID, state -> state.identity().uuid(), "%s was replaced by another server");

  static final String SOURCE = "source";
  static final String SOURCE_UUID = "sourceUuid";
  static final String HOST = "sourceHost";
  static final String PORT = "sourcePort";
  static final String TLS = "tls";
  static final String ENABLED = "enabled";
  static final String SEMI_SYNC = "semiSync";
  static final String GTIDS = "gtidExecuted";
  static final String FORMER = "former";
  static final String KNOWN = "known";
  static final String REPLICAS = "replicas";

  /** The old source in a switchover; empty in a failover. The next argument is its UUID. */
  static final String RELIEVES = "relieves";

  static final String RELIEVES_UUID = "relievesUuid";

  /** The switchover candidate, on the step that makes the old source read-only. */
  static final String RELIEVED_BY = "relievedBy";

  private MysqlSteps() {}

  static Step close(Known server, String reason) {
    return SERVER.step(CLOSE, server, Map.of(), reason);
  }

  /** Makes the source read-only for a switchover. */
  static Step close(Known source, Known successor) {
    return SERVER.step(
        CLOSE,
        source,
        Map.of(RELIEVED_BY, successor.name()),
        "a switchover to %s from %s is in progress".formatted(successor.name(), source.name()));
  }

  /**
   * Makes the source writable, after pointing the given replicas at it.
   *
   * @param situation provides the other reachable servers, and the demoted ones from which no
   *     server may replicate
   */
  static Step open(Known server, MysqlSituation situation, List<Known> replicas, String reason) {
    Map<String, String> arguments = upstream(server);
    arguments.put(SEMI_SYNC, String.valueOf(situation.semiSync()));
    arguments.put(KNOWN, names(situation.others(server)));
    arguments.put(FORMER, String.join(",", situation.relieved()));
    arguments.put(GTIDS, server.executed().toString());
    arguments.put(REPLICAS, names(replicas));
    return SERVER.step(OPEN, server, arguments, reason);
  }

  static Step follow(Known replica, Known source, String reason) {
    return SERVER.step(FOLLOW, replica, upstream(source), reason);
  }

  static Step start(Known replica, Known source, String reason) {
    return receive(replica, source.member(), reason);
  }

  static Step stop(Known replica, String reason) {
    return SERVER.step(STOP, replica, Map.of(), reason);
  }

  /** Stops all receivers in parallel, because one that is connecting takes seconds to stop. */
  static Step stopReceiving(List<Known> replicas, String reason) {
    return SERVER.step(
        STOP_RECEIVING, replicas.getFirst(), Map.of(REPLICAS, names(replicas)), reason);
  }

  /** Prepares a new source while the old one can't be asked. */
  static Step prepare(Known server, boolean semiSync, String reason) {
    return SERVER.step(
        PREPARE,
        server,
        Map.of(SEMI_SYNC, String.valueOf(semiSync), RELIEVES, "", RELIEVES_UUID, ""),
        reason);
  }

  /**
   * @param former the old source, which is read-only
   */
  static Step relieve(Known former, Known server, boolean semiSync, String reason) {
    return SERVER.step(
        PREPARE,
        server,
        Map.of(
            SEMI_SYNC, String.valueOf(semiSync),
            RELIEVES, former.name(),
            RELIEVES_UUID, former.uuid()),
        reason);
  }

  static Step kill(Known server, String reason) {
    return SERVER.step(KILL, server, Map.of(), reason);
  }

  /** Starts replication from a source that may be unreachable. */
  static Step receive(Known replica, Member source, String reason) {
    return SERVER.step(START, replica, upstream(source), reason);
  }

  static Step forget(Known server, String reason) {
    return SERVER.step(FORGET, server, Map.of(), reason);
  }

  static Step adopt(Known source, GtidSet flushed, String reason) {
    return SERVER.step(ADOPT, source, Map.of(GTIDS, flushed.toString()), reason);
  }

  static Step semiSyncSource(Known server, boolean enabled, String reason) {
    return SERVER.step(SEMI_SYNC_SOURCE, server, Map.of(ENABLED, String.valueOf(enabled)), reason);
  }

  /**
   * The step enables acknowledgements only if the replica still has what the source had executed.
   */
  static Step semiSyncReplica(Known replica, Known source, boolean enabled, String reason) {
    return SERVER.step(
        SEMI_SYNC_REPLICA,
        replica,
        Map.of(
            ENABLED, String.valueOf(enabled),
            SOURCE, source.name(),
            GTIDS, enabled ? source.executed().toString() : ""),
        reason);
  }

  private static String names(List<Known> servers) {
    return Respondent.names(servers, ",");
  }

  private static Map<String, String> upstream(Known source) {
    Map<String, String> arguments = upstream(source.member());
    arguments.put(SOURCE_UUID, source.uuid());
    arguments.put(TLS, String.valueOf(source.state().identity().tls()));
    return arguments;
  }

  private static Map<String, String> upstream(Member member) {
    var arguments = new HashMap<String, String>();
    arguments.put(SOURCE, member.name());
    arguments.put(HOST, member.host());
    arguments.put(PORT, String.valueOf(member.port()));
    return arguments;
  }
}
