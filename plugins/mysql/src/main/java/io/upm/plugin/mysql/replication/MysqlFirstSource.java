package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Step;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the source of a topology that has no recorded one. The servers may be new, or a running
 * cluster that UPM is adopting.
 *
 * <p>No server is made writable before every server has been reached, because an unreachable one
 * could have the data or the writers.
 */
final class MysqlFirstSource {
  private final MysqlSituation situation;
  private final ReachableServer preferred;

  private MysqlFirstSource(MysqlSituation situation, ReachableServer preferred) {
    this.situation = situation;
    this.preferred = preferred;
  }

  static Decision decide(MysqlSituation situation) {
    String preferredName = situation.preferredSource();
    Optional<ReachableServer> preferred = situation.known(preferredName);
    List<ReachableServer> writable = situation.where(one -> !one.state().isReadOnly());
    boolean onlyPreferred =
        preferred.filter(one -> one.state().isWritable()).isPresent() && writable.size() == 1;
    if (onlyPreferred) {
      return adopt(situation, preferred.orElseThrow());
    }
    if (!situation.unknown().isEmpty() || preferred.isEmpty()) {
      return situation.awaitFirstSight("start it, remove it from the spec, or set isolated on it");
    }
    return new MysqlFirstSource(situation, preferred.get()).decideWithAllReachable(writable);
  }

  /** Records a server as the source, with its semi-sync replicas still unknown. */
  static Decision adopt(MysqlSituation situation, ReachableServer source) {
    return recordSource(situation, SemiSyncQuorum.cleared(situation.memory()), source);
  }

  /** Records a server as the source, at a new epoch. */
  static Remember recordSource(MysqlSituation situation, Memory before, ReachableServer source) {
    // It may have been superseded earlier, and no replica may replicate from a superseded server.
    Memory memory =
        new SourceWish(MysqlSituation.withoutSuperseded(before, source.name()))
            .noting(situation.preferredSource())
            .with(MysqlSituation.SOURCE_UUID, source.uuid())
            .withSource(source.name())
            .withEpoch(before.epoch() + 1);
    return new Remember(
        source.executed().isEmpty()
            ? memory.without(MysqlSituation.HAS_DATA)
            : memory.with(MysqlSituation.HAS_DATA, "true"),
        "%s is now the source".formatted(source.name()));
  }

  /** Records that a source which started empty now has data. */
  static Optional<Decision> recordHasData(MysqlSituation situation, ReachableServer source) {
    Memory memory = situation.memory();
    return source.executed().isEmpty() || memory.fact(MysqlSituation.HAS_DATA).isPresent()
        ? Optional.empty()
        : Optional.of(
            new Remember(
                memory.with(MysqlSituation.HAS_DATA, "true"),
                "%s has data".formatted(source.name())));
  }

  private Decision decideWithAllReachable(List<ReachableServer> writable) {
    List<ReachableServer> otherWriters =
        writable.stream().filter(one -> !one.name().equals(preferred.name())).toList();
    for (ReachableServer writer : otherWriters) {
      if (writer.member().isolated()) {
        return fence(writer, "is isolated");
      }
    }
    if (otherWriters.isEmpty()) {
      Decision next = SourceActivation.decide(situation, preferred);
      // Record the source before it becomes writable. If the preference changed in between, it
      // could neither become read-only, because its commits wait for replicas, nor get any
      // replicas.
      return next instanceof Decision.Perform(Step step)
              && step.kind().equals(MysqlSteps.MAKE_WRITABLE)
          ? cloneInitialData().orElseGet(() -> adopt(situation, preferred))
          : next;
    }
    if (otherWriters.size() == 1
        && preferred.state().isReadOnly()
        && isActualSource(otherWriters.getFirst())) {
      return adopt(situation, otherWriters.getFirst());
    }
    for (ReachableServer writer : otherWriters) {
      if (writer.isFullyExecutedOn(preferred)) {
        return fence(
            writer,
            "is not the source and has no transactions that %s lacks".formatted(preferred.name()));
      }
    }
    return situation.waitFor(
        "only one server is writable. Currently %s are writable, and their data differs"
            .formatted(Respondent.names(writable, ", ")),
        "set super_read_only=ON on all but the server whose data you want to keep,"
            + " and name that server in spec.source");
  }

  /**
   * Clones the result of {@code init_sql} to the replicas while the source is still read-only. A
   * clone waits for pending commits, and those would wait for the replicas' acknowledgements.
   */
  private Optional<Decision> cloneInitialData() {
    return situation.semiSync()
            && preferred.state().isNewlyInitialized()
            && !preferred.executed().isEmpty()
        ? MysqlRebuild.next(situation, preferred)
        : Optional.empty();
  }

  /** Whether a running cluster uses this server as its source, whatever the spec prefers. */
  private boolean isActualSource(ReachableServer writer) {
    boolean followed = preferred.hasChannel(channel -> writer.member().isSourceOf(channel));
    return followed || !writer.isFullyExecutedOn(preferred);
  }

  private static Decision fence(ReachableServer writer, String reason) {
    return new Decision.Perform(
        MysqlSteps.makeReadOnly(writer, "%s is writable, but %s".formatted(writer.name(), reason)));
  }
}
