package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;

/**
 * Makes a read-only source writable: at the first setup, after a promotion, and after a restart,
 * which always leaves it read-only. No other server may be writable or have a transaction that the
 * source lacks.
 */
final class OpenSource {
  private OpenSource() {}

  /**
   * @param source the source, which is reachable and not writable
   */
  static Decision decide(MysqlSituation situation, Known source) {
    return conflict(situation, source)
        .or(() -> missingData(situation, source))
        .or(() -> fitness(situation, source))
        .or(() -> leftoverChannel(situation, source))
        .or(() -> semiSync(situation, source))
        .orElseGet(() -> open(situation, source));
  }

  private static Decision open(MysqlSituation situation, Known source) {
    List<Known> first = FirstFollowers.of(situation, source);
    return Acknowledgers.admit(situation, source, first.stream().map(Known::name).toList())
        .orElseGet(() ->
            new Decision.Perform(
                MysqlSteps.open(
                    source,
                    situation,
                    first,
                    "%s is the source, and no other server is writable or has more data"
                        .formatted(source.name()))));
  }

  private static Optional<Decision> conflict(MysqlSituation situation, Known source) {
    return situation.others(source).stream()
        .filter(other -> !other.state().isClosed() && !situation.isStuckFormer(other))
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

  private static Optional<Decision> missingData(MysqlSituation situation, Known source) {
    return situation.others(source).stream()
        .filter(other -> other.belongs() && !other.isWithin(source))
        .filter(other -> !situation.relieved().contains(other.name()))
        .findFirst()
        .map(other ->
            situation.waitFor(
                MysqlFailure.shortened(
                    "%s has every transaction. Currently %s has some that it lacks: %s"
                        .formatted(source.name(), other.name(), other.beyond(source))),
                "restore the data of %s, or rebuild %s if its transactions can be discarded"
                    .formatted(source.name(), other.name())));
  }

  private static Optional<Decision> fitness(MysqlSituation situation, Known source) {
    MysqlServerState.Identity identity = source.state().identity();
    if (!identity.gtidMode() || !identity.binaryLog()) {
      return Optional.of(
          situation.waitFor(
              "%s has a binary log with GTIDs".formatted(source.name()),
              "set log_bin, gtid_mode=ON and enforce_gtid_consistency=ON on it"));
    }
    return Optional.empty();
  }

  private static Optional<Decision> leftoverChannel(MysqlSituation situation, Known source) {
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
    boolean nothingWaits = source.executed().contains(channel.get().retrieved());
    return Optional.of(
        nothingWaits
            ? new Decision.Perform(
                MysqlSteps.forget(
                    source,
                    "%s is the source, so it needs no replication channel"
                        .formatted(source.name())))
            : situation.waitFor(
                "%s has applied its relay log".formatted(source.name()),
                "run START REPLICA SQL_THREAD on it, and wait until it has caught up"));
  }

  private static Optional<Decision> semiSync(MysqlSituation situation, Known source) {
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
