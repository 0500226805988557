package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;

/**
 * Makes a read-only source writable: at the first setup, after a promotion, and after a restart,
 * which always leaves it read-only. No other server may be writable or have a transaction that the
 * source lacks.
 */
final class SourceActivation {
  private SourceActivation() {}

  /**
   * @param source the source, which is reachable and not writable
   */
  static Decision decide(MysqlSituation situation, ReachableServer source) {
    return awaitNoOtherWriter(situation, source)
        .or(() -> awaitMissingTransactions(situation, source))
        .or(() -> awaitGtidLogging(situation, source))
        .or(() -> removeLeftoverChannel(situation, source))
        .or(() -> checkSemiSync(situation, source))
        .orElseGet(() -> makeWritable(situation, source));
  }

  private static Decision makeWritable(MysqlSituation situation, ReachableServer source) {
    List<ReachableServer> initialReplicas = InitialReplicas.of(situation, source);
    return SemiSyncQuorum.addMembers(
            situation, source, initialReplicas.stream().map(ReachableServer::name).toList())
        .orElseGet(() ->
            new Decision.Perform(
                MysqlSteps.makeWritable(
                    source,
                    situation,
                    initialReplicas,
                    "%s is the source, and no other server is writable or has more data"
                        .formatted(source.name()))));
  }

  private static Optional<Decision> awaitNoOtherWriter(
      MysqlSituation situation, ReachableServer source) {
    return situation.others(source).stream()
        .filter(
            other -> !other.state().isReadOnly() && !situation.isOldSourceWithHangingCommits(other))
        .findFirst()
        .map(other ->
            situation.waitFor(
                ("no other server is writable. Currently %s is writable, and has"
                        + " transactions that %s lacks")
                    .formatted(other.name(), source.name()),
                "decide which data to keep: set super_read_only=ON on %1$s and rebuild it, or"
                        .formatted(other.name())
                    + " name %s in spec.source once it has the transactions of every other server"
                        .formatted(other.name())));
  }

  private static Optional<Decision> awaitMissingTransactions(
      MysqlSituation situation, ReachableServer source) {
    return situation.others(source).stream()
        .filter(other -> other.belongs() && !other.isFullyExecutedOn(source))
        .filter(other -> !situation.superseded().contains(other.name()))
        .findFirst()
        .map(other ->
            situation.waitFor(
                MessageText.truncate(
                    "%s has every transaction; it still lacks these from %s: %s"
                        .formatted(
                            source.name(), other.name(), other.transactionsMissingOn(source))),
                "restore the data of %s, or rebuild %s if its transactions can be discarded"
                    .formatted(source.name(), other.name())));
  }

  private static Optional<Decision> awaitGtidLogging(
      MysqlSituation situation, ReachableServer source) {
    MysqlServerState.Identity identity = source.state().identity();
    if (!identity.gtidMode() || !identity.binaryLog()) {
      return Optional.of(
          situation.waitFor(
              "%s has a binary log with GTIDs".formatted(source.name()),
              "set log_bin, gtid_mode=ON and enforce_gtid_consistency=ON on it"));
    }
    return Optional.empty();
  }

  private static Optional<Decision> removeLeftoverChannel(
      MysqlSituation situation, ReachableServer source) {
    Optional<Channel> channel = source.state().channel();
    if (channel.isEmpty()) {
      return Optional.empty();
    }
    if (channel.get().isActive()) {
      return Optional.of(
          situation.waitFor(
              "%s no longer replicates from %s"
                  .formatted(source.name(), channel.get().source().host()),
              "run STOP REPLICA and RESET REPLICA ALL on it, or name its source in spec.source"));
    }
    boolean relayLogApplied = source.executed().contains(channel.get().retrieved());
    return Optional.of(
        relayLogApplied
            ? new Decision.Perform(
                MysqlSteps.resetReplica(
                    source,
                    "%s is the source, so it needs no replication channel"
                        .formatted(source.name())))
            : situation.waitFor(
                "%s has applied its relay log".formatted(source.name()),
                "run START REPLICA SQL_THREAD on it, and wait until it has caught up"));
  }

  private static Optional<Decision> checkSemiSync(
      MysqlSituation situation, ReachableServer source) {
    MysqlServerState.SemiSync state = source.state().semiSync();
    if (situation.semiSync() && !state.loaded()) {
      return Optional.of(
          situation.waitFor(
              "%s has the semi-synchronous plugins".formatted(source.name()),
              "load semisync_source.so and semisync_replica.so into it, or choose mode %s"
                  .formatted(MysqlEngine.ASYNC)));
    }
    // Semi-sync is enabled by the step that makes the source writable.
    return state.sourceEnabled() && !situation.semiSync()
        ? Optional.of(
            new Decision.Perform(
                MysqlSteps.semiSyncSource(
                    source,
                    false,
                    "commits on %s must not wait for replicas in this mode"
                        .formatted(source.name()))))
        : Optional.empty();
  }
}
