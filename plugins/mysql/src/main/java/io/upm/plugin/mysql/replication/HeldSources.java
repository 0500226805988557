package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.action.CutLog;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides how a source restarts after it has crashed or was killed. Its agent holds the start until
 * the runtime calls {@link CutLog}.
 *
 * <p>If another server has taken over, the old source truncates the transactions that only it has,
 * and then rejoins as a replica. Otherwise it starts with its whole binary log, because those
 * transactions may have been acknowledged.
 */
final class HeldSources {
  private HeldSources() {}

  /**
   * Releases a held server other than the current source.
   *
   * @param source the current source, which is writable
   */
  static Optional<Decision> next(MysqlSituation situation, ReachableServer source) {
    return situation.observation().heldAtStart().keySet().stream()
        .filter(name -> !name.equals(source.name()) && situation.member(name).isPresent())
        .sorted()
        .findFirst()
        .map(name ->
            situation.superseded().contains(name) && !isIsolated(situation, name)
                ? truncateAndStart(
                    situation,
                    name,
                    source.executed(),
                    ("%s took over from %s, which must discard the transactions that no other"
                            + " server has")
                        .formatted(source.name(), name))
                : startUnchanged(situation, name, "no server took over from %s".formatted(name)));
  }

  /**
   * An isolated server keeps its errant transactions, because the user may want to recover them.
   */
  private static boolean isIsolated(MysqlSituation situation, String name) {
    return situation.member(name).filter(MysqlReplicationSpec.Member::isolated).isPresent();
  }

  /**
   * Lets the held source start again, when no replica can or should take over.
   *
   * @param otherwise the decision if its start is not being held
   */
  static Decision releaseOrElse(MysqlSituation situation, String source, Decision otherwise) {
    return situation.observation().heldAtStart().containsKey(source)
        ? startUnchanged(situation, source, "%s is still the source".formatted(source))
        : otherwise;
  }

  /**
   * Returns how long to wait for a source whose process has ended to restart in place. It accepts
   * connections some time before it answers. There is no wait if it can truncate its binary log
   * later, unless the user asked for a longer grace period.
   *
   * @param reachableReplicas the number of other reachable servers
   */
  static Duration restartGracePeriod(
      MysqlSituation situation, String source, int reachableReplicas) {
    MysqlReplicationSpec.Failover settings = situation.spec().failover();
    // The remaining replicas must be enough to acknowledge a commit.
    boolean canTruncate =
        situation.observation().heldAtStart().containsKey(source)
            && !settings.prefersRestart()
            && reachableReplicas
                > SemiSyncQuorum.recordedRequiredAcks(situation.memory()).orElse(1);
    boolean restarts =
        !canTruncate
            && situation.observation().evidence().agentConnected().contains(source)
            // A source that answers with a new server_uuid won't get its data back by waiting.
            && situation.known(source).isEmpty();
    return restarts ? settings.gracePeriod() : Duration.ZERO;
  }

  private static Decision truncateAndStart(
      MysqlSituation situation, String name, GtidSet known, String reason) {
    return callCutLog(situation, name, Map.of(CutLog.KNOWN, known.toString()), reason);
  }

  private static Decision startUnchanged(MysqlSituation situation, String name, String reason) {
    return callCutLog(situation, name, Map.of(), reason);
  }

  /**
   * Releases a held server. The call is named after the run id, so that it runs once for each
   * killed run.
   *
   * @param knownGtids the GTIDs to truncate its binary log to; empty to start it unchanged
   */
  private static Decision callCutLog(
      MysqlSituation situation, String name, Map<String, String> knownGtids, String reason) {
    String runId = situation.observation().heldAtStart().getOrDefault(name, "");
    var parameters = new HashMap<>(knownGtids);
    parameters.put(CutLog.RUN_ID, runId);
    return new Call(
        name,
        CutLog.NAME,
        parameters,
        "%s-%08x".formatted(knownGtids.isEmpty() ? "start" : "cut", runId.hashCode()),
        reason);
  }
}
